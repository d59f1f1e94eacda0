package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the changed methods. */
record ChangedMethodView(Result report) implements FindingView {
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
                Annotation.Level.of(method.fails() && code.line().equals(Optional.of(line))));
        return Stream.concat(
                words.doubling().flatMap(text -> code.line().map(line -> at.apply(line, words.name() + text))).stream(),
                method.advice().stream()
                        .map(advice -> at.apply(advice.line(), advice.problem() + " " + advice.remedy())));
    }

    @Override
    public Optional<Text> verdict(boolean failing) {
        Set<String> accepted = report.acceptances().stream()
                .filter(Acceptance::accepted)
                .map(each -> AcceptLine.ownerOf(each.cause()))
                .collect(Collectors.toSet());
        return methods()
                .filter(method -> failing ? method.fails() : method.doubled().isPresent() || method.repeatsMock())
                .filter(method -> failing || !accepted.contains(method.cause()))
                .findFirst()
                .map(method ->
                        Text.code(new ChangedMethodWords(method).withoutPlace()).then(problem(method)));
    }

    private static String problem(ChangedMethod method) {
        if (method.becameUncompiled()) {
            return " is now too long to be compiled";
        }
        if (method.takesNewLock()) {
            return " takes a new lock";
        }
        return method.doubled()
                .map(metric -> metric == Metric.INSTRUCTIONS
                                && method.costs().getFirst().percent() >= 100
                        ? " costs " + new ChangedMethodWords(method).growth()
                        : " has at least doubled its " + MetricWords.name(metric))
                .orElse(" calls a mock for each item, which may be an N+1 query");
    }

    private Stream<ChangedMethod> methods() {
        return report.findings(ChangedMethod.class).stream();
    }
}
