package dev.postage.report.document.section.scenario;

import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.files.SourceText;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * The source of the changed methods, with what the calls in each line cost. It is for the HTML page.
 *
 * @param files looks up source files by name; empty to leave their text out
 */
public record ChangedSourceSection(Result report, Optional<Function<String, List<SourceText>>> files) {
    private static final int MAX_METHODS = 30;

    public Section section() {
        List<ChangedMethod> methods = report.findings(ChangedMethod.class).stream()
                .filter(method -> !method.costs().isEmpty() && !method.lines().isEmpty())
                .toList();
        Content content = new Content();
        if (!methods.isEmpty()) {
            List<Listings.Listing> listings = IntStream.range(0, Math.min(methods.size(), MAX_METHODS))
                    .mapToObj(at -> listing("changed-" + at, methods.get(at)))
                    .toList();
            content.add(new Listings(listings, List.of()))
                    .explanation(
                            "The numbers are what a line's calls cost, per call of its method. A line in a lambda also counts in the line that runs it.");
        }
        if (methods.size() > MAX_METHODS) {
            content.paragraph(Content.andMore(methods.size() - MAX_METHODS, Noun.Special.CHANGED_METHOD.word()));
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
        String className = method.code().className();
        Map<Integer, Listings.Row> rows =
                MethodExcerpt.rows(className, name, method.lines().stream().map(ChangedMethod.Line::line), text);
        for (ChangedMethod.Line line : method.lines()) {
            Optional<String> code = MethodExcerpt.code(rows, line.line());
            if (code.isPresent() || line.runs() > 0) {
                rows.put(line.line(), row(method, line, code));
            }
        }
        ChangedMethod.Compared cost = method.costs().getFirst();
        String change = ChangedMethodWords.isSame(cost)
                ? "the same number of instructions"
                : new ChangedMethodWords(method).change(cost);
        String missing = "The source is not shown: the measured version of " + file
                + " was not found among the files that Git tracks.";
        return new Listings.Listing(
                className,
                id,
                SourceIndex.title(className, name) + ": " + change,
                new Listings.Source(
                        text.map(SourceText::path).orElse(file), text.isPresent() || files.isEmpty() ? "" : missing),
                List.of("instructions", "objects", "edit"),
                List.copyOf(rows.values()));
    }

    private static Listings.Row row(ChangedMethod method, ChangedMethod.Line line, Optional<String> code) {
        ChangedMethod.Totals all = method.costs().getFirst().after();
        LongFunction<Cell> perCall =
                total -> Cell.number(total == 0 ? "" : ChangedMethodWords.perCall(total, all.calls()));
        long percent = Math.min(100, 100 * line.instructions() / Math.max(1, all.instructions()));
        Cell edit = Cell.number(line.changed() ? "changed" : "").in(Tone.WARNING);
        List<Cell> numbers = List.of(perCall.apply(line.instructions()), perCall.apply(line.objects()), edit);
        List<Text> notes = method.advice().stream()
                .filter(advice -> advice.line() == line.line())
                .map(advice -> Text.of(advice.problem() + " " + advice.remedy()).in(Tone.WARNING))
                .toList();
        return new Listings.Row(line.line(), code, line.description(), percent, numbers, notes);
    }
}
