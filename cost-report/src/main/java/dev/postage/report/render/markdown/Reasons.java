package dev.postage.report.render.markdown;

import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.MethodChange;
import dev.postage.report.cost.MethodSpread;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BaselineWords;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.IncomparabilityFormatter;
import dev.postage.report.render.text.MethodNames;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Why a scenario was not judged: an item of a list for each reason. */
final class Reasons {
    private static final int MOST_METHODS = 3;
    private static final int MOST_LINES = 3;
    private static final int MOST_ITEMS = 30;

    private final List<String> items = new ArrayList<>();

    private Reasons() {}

    static String text(ReportDocument report) {
        Reasons reasons = new Reasons();
        report.failed().forEach(failed -> reasons.item(failed, "failed: " + Literal.sentence(failed.failure())));
        report.measured().forEach(reasons::measured);
        int more = reasons.items.size() - MOST_ITEMS;
        return reasons.items.stream().limit(MOST_ITEMS).collect(Collectors.joining())
                + (more > 0 ? "- and " + PlainText.counted(more, "more reason") + "\n" : "");
    }

    private void measured(Measured measured) {
        switch (measured.verdict()) {
            case NOT_EXACT -> {
                measured.judgement().limits().stream()
                        .filter(LimitCheck::undecided)
                        .forEach(check -> item(
                                measured,
                                "is undecided: " + Literal.sentence(SpreadFormatter.undecided(measured, check))));
                measured.causes().differingMethods().ifPresent(methods -> item(measured, differing(measured, methods)));
                ExactnessFormatter.grows(measured).ifPresent(growth -> item(measured, growing(growth)));
            }
            case NOT_COMPARABLE ->
                measured.judgement().obstacles().stream()
                        .map(obstacle -> IncomparabilityFormatter.lines(
                                obstacle, measured.judgement().baselineName()))
                        .forEach(lines -> item(measured, "is not comparable: " + obstacle(lines)));
            case NO_BASELINE -> item(measured, "has no baseline: " + Literal.sentence(BaselineWords.missing(measured)));
            default -> UncheckedLimits.note(measured).ifPresent(note -> item(measured, Literal.sentence(note)));
        }
    }

    private void item(ReportDocument.Entry scenario, String what) {
        items.add("- " + Literal.code(scenario.name()) + " " + what + "\n");
    }

    private static String differing(Measured measured, List<MethodSpread> methods) {
        return "is not exact: "
                + ExactnessFormatter.compared(measured.certainty().proof()) + " were not counted alike, "
                + methods(methods.stream().map(MethodSpread::method).toList())
                + SpreadFormatter.firstCause(measured)
                        .map(cause -> "; usual cause: " + cause.label())
                        .orElse("");
    }

    private static String growing(Linearity growth) {
        return "is not linear: " + ExactnessFormatter.later(growth) + " cost something else than "
                + ExactnessFormatter.earlier(growth) + ", "
                + methods(growth.methods().stream().map(MethodChange::method).toList());
    }

    private static String methods(List<MethodKey> methods) {
        String first = methods.stream()
                .limit(MOST_METHODS)
                .map(MethodNames::of)
                .map(Literal::code)
                .collect(Collectors.joining(", "));
        int more = methods.size() - MOST_METHODS;
        return "most of all in " + first + (more > 0 ? " and " + PlainText.counted(more, "more method") : "");
    }

    /** The first lines say what is wrong; all that they list is in the whole report. */
    private static String obstacle(List<String> lines) {
        String first = lines.stream().limit(MOST_LINES).map(String::strip).collect(Collectors.joining(" "));
        int more = lines.size() - MOST_LINES;
        return Literal.sentence(first) + (more > 0 ? " and " + PlainText.counted(more, "more line") : "");
    }
}
