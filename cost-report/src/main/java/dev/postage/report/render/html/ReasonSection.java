package dev.postage.report.render.html;

import dev.postage.report.cost.Cause;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.IncomparabilityFormatter;
import dev.postage.report.render.text.MethodNames;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Why scenarios failed or were not judged. */
final class ReasonSection {
    private static final int MOST = 10;

    private ReasonSection() {}

    static Html html(ReportDocument report) {
        List<Html> reasons = new ArrayList<>();
        for (ReportDocument.Entry entry : report.scenarios()) {
            List<String> lines = entry instanceof Measured measured
                    ? lines(measured)
                    : List.of(((ReportDocument.Failure) entry).failure());
            if (!lines.isEmpty()) {
                reasons.add(Html.text(entry.name()).in("h3").line().then(list(lines)));
            }
        }
        return Html.of(reasons);
    }

    private static Html list(List<String> lines) {
        List<String> shown = Stream.concat(
                        lines.stream().limit(MOST),
                        lines.size() > MOST
                                ? Stream.of("and " + PlainText.counted(lines.size() - MOST, "more line"))
                                : Stream.empty())
                .toList();
        return Html.of(shown.stream()
                        .map(line -> Html.text(line).in("li").line())
                        .toList())
                .in("ul")
                .line();
    }

    private static List<String> lines(Measured measured) {
        String baseline = measured.judgement().baselineName();
        return switch (measured.verdict()) {
            case NOT_COMPARABLE ->
                measured.judgement().obstacles().stream()
                        .flatMap(obstacle -> IncomparabilityFormatter.lines(obstacle, baseline).stream())
                        .map(String::strip)
                        .toList();
            case NOT_EXACT ->
                Stream.of(
                                undecided(measured),
                                SpreadFormatter.remedies(
                                        measured.causes().differingMethods().orElse(List.of()).stream()
                                                .limit(MOST)
                                                .toList(),
                                        measured.causes().suspectMethods().orElse(List.of()))
                                        .stream(),
                                Stream.of("Not counted alike, or not the same for later messages:"),
                                differing(measured).distinct())
                        .flatMap(lines -> lines)
                        .toList();
            case NO_BASELINE -> List.of("Baseline " + baseline + " does not know it: save one with --save-baseline.");
            default -> List.of();
        };
    }

    private static Stream<String> undecided(Measured measured) {
        return measured.judgement().limits().stream()
                .filter(LimitCheck::undecided)
                .map(check -> "Undecided: " + SpreadFormatter.undecided(measured, check) + ".");
    }

    private static Stream<String> differing(Measured measured) {
        return Stream.concat(
                measured.causes().differingMethods().stream()
                        .flatMap(List::stream)
                        .map(spread -> line(spread.method(), spread.cause())),
                measured.certainty().proof().linearity().stream()
                        // JVMs that differ make later messages differ too, in the same methods
                        .filter(linearity ->
                                measured.causes().differingMethods().isEmpty())
                        .flatMap(linearity -> linearity.methods().stream())
                        .map(change -> line(change.method(), change.cause())));
    }

    private static String line(MethodKey method, Cause cause) {
        return MethodNames.of(method) + " (usual cause: " + cause.label() + ")";
    }
}
