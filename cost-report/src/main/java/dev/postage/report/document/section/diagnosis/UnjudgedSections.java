package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Measure;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.section.table.VariationTables;
import dev.postage.report.document.text.BaselineNotes;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.document.text.IncomparabilityFormatter.Reason;
import dev.postage.report.document.text.SpreadFormatter;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why scenarios got neither a pass nor a breach, with one section for each kind of reason. */
public final class UnjudgedSections {
    private static final String OTHER_INPUT_ADVICE =
            "Both sides need the same input. To change it, give the scenario a new name, in a branch of its own.";

    private UnjudgedSections() {}

    /** The sections in their order; those that apply to no scenario are empty. */
    public static List<Section> of(Result report) {
        List<Text> withoutBaseline = report.measured().stream()
                .filter(measured -> measured.verdict() == Word.NO_BASELINE || alsoLacksBaseline(measured))
                .map(measured -> Text.code(measured.name()).then(": " + BaselineNotes.missing(measured)))
                .toList();
        List<Text> failed = report.failed().stream()
                .map(failure -> Text.code(failure.name()).then(": " + failure.failure()))
                .toList();
        Predicate<Measured> undecided = VerdictFormatter::isUndecided;
        Predicate<Measured> inexact = measured -> measured.verdict() == Word.NOT_EXACT && !undecided.test(measured);
        Predicate<Measured> incomparable = measured -> measured.verdict() == Word.NOT_COMPARABLE
                && !otherObstacles(measured).isEmpty()
                && !repeatsItsService(report, measured);
        return List.of(
                section(report, "Not exact enough for a verdict", undecided, UnjudgedSections::undecided),
                section(report, "Not exact", inexact, VariationTables::of),
                section(report, "Not comparable", incomparable, measured -> notComparable(report, measured)),
                outdatedBaselines(report),
                list("No baseline", Tone.WARNING, new Content().items("scenario", withoutBaseline)),
                list(
                        "Failed",
                        Tone.BAD,
                        new Content().items(report.suites().isEmpty() ? "scenario" : "failure", failed)));
    }

    private static Section list(String title, Tone tone, Content items) {
        return new Content().indented(items).toSection(title, tone, Prominence.PROBLEM);
    }

    /** One line for each baseline, however many scenarios it leaves unchecked. */
    private static Section outdatedBaselines(Result report) {
        Map<String, List<Measured>> byBaseline = report.measured().stream()
                .filter(measured -> measured.verdict() == Word.NOT_COMPARABLE
                        && unknown(measured).findAny().isPresent())
                .collect(Collectors.groupingBy(
                        measured -> measured.judgement().baselineName(), TreeMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        byBaseline.forEach((baseline, scenarios) -> {
            List<Measure> measures = scenarios.stream()
                    .flatMap(UnjudgedSections::unknown)
                    .distinct()
                    .toList();
            lines.add(IncomparabilityFormatter.outdated(measures, baseline) + " Save it again with "
                    + BaselineNotes.renewalOption(scenarios.getFirst()) + ".");
        });
        return list("Outdated baseline", Tone.WARNING, new Content().items(Tone.PLAIN, lines));
    }

    private static Stream<Measure> unknown(Measured measured) {
        return measured.judgement().obstacles().stream()
                .flatMap(obstacle -> obstacle instanceof Verdict.Obstacle.OutdatedBaseline outdated
                        ? outdated.measures().stream()
                        : Stream.empty());
    }

    private static List<Verdict.Obstacle> otherObstacles(Measured measured) {
        return measured.judgement().obstacles().stream()
                .filter(obstacle -> !(obstacle instanceof Verdict.Obstacle.OutdatedBaseline))
                .toList();
    }

    /**
     * Whether a scenario that is not comparable also has no baseline. An obstacle to the comparison has usually
     * prevented saving the baseline too.
     */
    private static boolean alsoLacksBaseline(Measured measured) {
        return measured.verdict() == Word.NOT_COMPARABLE
                && !measured.comesFromTest()
                && measured.judgement()
                        .baseline()
                        .filter(earlier -> earlier.steady().isEmpty())
                        .isPresent();
    }

    private static Section section(
            Result report, String title, Predicate<Measured> applies, Function<Measured, Content> explanation) {
        List<Measured> scenarios = report.measured().stream().filter(applies).toList();
        Function<Measured, Content> entry = each -> new Content().subsection(each.name(), explanation.apply(each));
        return new Content().series("scenario", scenarios, entry).toSection(title, Tone.WARNING, Prominence.PROBLEM);
    }

    private static boolean repeatsItsService(Result report, Measured row) {
        return ServiceRows.wholeOf(report, row)
                .filter(whole -> whole.verdict() == row.verdict()
                        && whole.judgement().obstacles().equals(row.judgement().obstacles()))
                .isPresent();
    }

    private static Content undecided(Measured measured) {
        Map<Boolean, List<LimitCheck>> onClass = measured.judgement().limits().stream()
                .filter(LimitCheck::undecided)
                .collect(Collectors.partitioningBy(check -> check.classes().isPresent()));
        Content classes = SizeDiagnosis.undecided(measured, onClass.get(true));
        List<String> limits = onClass.get(false).stream()
                .map(check -> SpreadFormatter.undecided(measured, check) + ".")
                .toList();
        return limits.isEmpty()
                ? classes
                : classes.items(Tone.PLAIN, limits)
                        .add(VariationTables.of(measured))
                        .paragraph("Until then, set the limit outside the measured range to get a verdict.");
    }

    private static Content notComparable(Result report, Measured measured) {
        Content content = new Content();
        for (Verdict.Obstacle obstacle : otherObstacles(measured)) {
            List<Reason> reasons = IncomparabilityFormatter.reasons(
                    obstacle, measured.judgement().baselineName());
            if (obstacle instanceof Verdict.Obstacle.OtherInput
                    && report.differences().isPresent()) {
                // there is no baseline to save again
                reasons = List.of(reasons.getFirst(), new Reason(OTHER_INPUT_ADVICE, List.of()));
            }
            // a test has neither a delivery point nor --exclude
            boolean withoutAdvice = measured.comesFromTest()
                    && (obstacle instanceof Verdict.Obstacle.LaterWork
                            || obstacle instanceof Verdict.Obstacle.FailedClasses);
            for (Reason reason : withoutAdvice ? reasons.subList(0, 1) : reasons) {
                if (reason.details().isEmpty()) {
                    content.paragraph(reason.sentence());
                } else {
                    content.labelled(reason.sentence(), reason.details());
                }
            }
        }
        return content;
    }
}
