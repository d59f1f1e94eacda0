package dev.postage.report.document.section.scenario;

import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.files.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * The source of the changed methods, with what the calls in each line cost. It is for the HTML page.
 *
 * @param files looks up source files by name; empty to leave their text out
 */
public record ChangedSourceSection(ReportDocument report, Optional<Function<String, List<SourceText>>> files) {
    private static final int MAX_METHODS = 30;

    public Section section() {
        List<ChangedMethod> methods = ChangedMethod.in(report).stream()
                .filter(method -> !method.costs().isEmpty() && !method.lines().isEmpty())
                .toList();
        Content content = new Content();
        if (!methods.isEmpty()) {
            content.add(new Listings(IntStream.range(0, Math.min(methods.size(), MAX_METHODS))
                            .mapToObj(at -> listing("changed-" + at, methods.get(at)))
                            .toList()))
                    .explanation(
                            "The numbers are what a line's calls cost, per call of its method. A line in a lambda also counts in the line that runs it.");
        }
        if (methods.size() > MAX_METHODS) {
            content.paragraph(Content.andMore(methods.size() - MAX_METHODS, Content.CHANGED_METHOD));
        }
        return content.toSection("Source of the changed methods", Tone.STRONG, Prominence.FINDING);
    }

    private Listings.Listing listing(String id, ChangedMethod method) {
        String file = method.code().file().orElse("");
        String name = method.code().method().orElse("");
        Optional<SourceText> text = files.stream()
                .flatMap(named -> named.apply(file).stream())
                .filter(each -> method.source().equals(Optional.of(each.digest())))
                .findFirst();
        Map<Integer, String> code = text.map(found -> MethodExcerpt.of(
                        method.code().className(), name, method.lines().stream().map(ChangedMethod.Line::line), found))
                .orElse(Map.of());
        Map<Integer, Listings.Row> rows = new TreeMap<>();
        code.forEach((line, source) ->
                rows.put(line, new Listings.Row(line, Optional.of(source), "", 0, List.of(), List.of())));
        method.lines().stream()
                .filter(line -> code.containsKey(line.line()) || line.runs() > 0)
                .forEach(line -> rows.put(line.line(), row(method, line, Optional.ofNullable(code.get(line.line())))));
        String change = new ChangedMethodWords(method).change(method.costs().get(0));
        return new Listings.Listing(
                method.code().className(),
                id,
                SourceIndex.title(method.code().className(), name) + ": "
                        + (change.equals("same") ? "the same number of instructions" : change),
                text.map(SourceText::path).orElse(file),
                text.isPresent() || files.isEmpty()
                        ? ""
                        : "The source is not shown: the measured version of " + file + " was not found.",
                List.of("instructions", "objects", "edit"),
                List.copyOf(rows.values()));
    }

    private static Listings.Row row(ChangedMethod method, ChangedMethod.Line line, Optional<String> code) {
        ChangedMethod.Totals all = method.costs().get(0).after();
        LongFunction<Cell> perCall =
                total -> Cell.number(total == 0 ? "" : ChangedMethodWords.perCall(total, all.calls()));
        return new Listings.Row(
                line.line(),
                code,
                line.description(),
                Math.min(100, 100 * line.instructions() / Math.max(1, all.instructions())),
                List.of(
                        perCall.apply(line.instructions()),
                        perCall.apply(line.objects()),
                        Cell.number(line.changed() ? "changed" : "").in(Tone.WARNING)),
                method.advice().stream()
                        .filter(advice -> advice.line() == line.line())
                        .map(advice -> Text.of(advice.problem() + " " + advice.remedy())
                                .in(Tone.WARNING))
                        .toList());
    }
}
