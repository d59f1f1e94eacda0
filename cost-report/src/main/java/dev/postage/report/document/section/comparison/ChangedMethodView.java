package dev.postage.report.document.section.comparison;

import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Shows the changed methods. */
record ChangedMethodView(ReportDocument report) implements FindingView {
    /** A pass mentions the changed methods that grew this much, so that it does not read as an all-clear. */
    private static final int NOTABLE_PERCENT = 5;

    @Override
    public List<Section> sections() {
        return new ChangedMethodSections(report).sections();
    }

    @Override
    public Stream<Failure> failures() {
        return methods()
                .filter(ChangedMethod::fails)
                .map(ChangedMethodWords::new)
                .map(words -> {
                    String text = words.doubling().orElse("");
                    return new Failure(words.name(), text.strip(), words.name() + text);
                });
    }

    @Override
    public Stream<Annotation> annotations() {
        return methods().flatMap(ChangedMethodView::annotations);
    }

    private static Stream<Annotation> annotations(ChangedMethod method) {
        ChangedCode code = method.code();
        ChangedMethodWords words = new ChangedMethodWords(method);
        BiFunction<Integer, String, Annotation> at = (line, text) -> new Annotation(
                Annotation.Place.of(code, line),
                "",
                List.of(words.name()),
                List.of(text),
                method.fails() && code.line().equals(Optional.of(line))
                        ? Annotation.Level.CULPRIT
                        : Annotation.Level.NOTICE);
        return Stream.concat(
                words.doubling().flatMap(text -> code.line().map(line -> at.apply(line, words.name() + text))).stream(),
                method.advice().stream()
                        .map(advice -> at.apply(advice.line(), advice.problem() + " " + advice.remedy())));
    }

    @Override
    public Optional<String> headline(boolean failing) {
        if (failing || methods().noneMatch(method -> method.doubled().isPresent() || method.repeatsMock())) {
            return Optional.empty();
        }
        return Optional.of(
                methods().anyMatch(ChangedMethod::takesNewLock)
                        ? "A changed method takes a new lock"
                        : "A changed method costs at least twice as much");
    }

    @Override
    public List<String> counts() {
        long higher = methods()
                .filter(method -> method.doubled().isPresent()
                        || method.costs().stream().anyMatch(cost -> !cost.moved() && cost.percent() >= NOTABLE_PERCENT))
                .count();
        String noun = new Account(report).changedMethods().isEmpty() ? "changed method" : "method";
        return higher > 0 && (report.exitCode() == 0 || methods().anyMatch(ChangedMethod::fails))
                ? List.of(PlainText.counted(higher, noun) + (higher == 1 ? " costs more" : " cost more"))
                : List.of();
    }

    private Stream<ChangedMethod> methods() {
        return ChangedMethod.in(report).stream();
    }
}
