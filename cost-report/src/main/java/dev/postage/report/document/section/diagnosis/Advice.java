package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Peak;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.SizeDetails;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What to do after a breach, in the terms of the command or test that found it. */
public final class Advice {
    private Advice() {}

    /** How to accept the cost of a scenario that broke a limit. */
    public static Optional<String> toAccept(Result report, Measured measured) {
        List<Limit> broken =
                Breaches.ranked(measured).stream().map(LimitCheck::limit).toList();
        if (report.differences().isEmpty()
                && report.acceptances().isEmpty()
                && measured.judgement().obstacles().isEmpty()
                && !broken.isEmpty()
                && broken.stream().allMatch(AcceptedGrowth::canSettle)) {
            return Optional.of(
                    measured.comesFromTest()
                            ? "If this cost is intended, run the test with -Dpostage.cost=accept."
                            : "If this cost is intended, add --accept, as in 'postage check --accept'.");
        }
        String renewal = measured.comesFromTest()
                ? "update the baseline with -Dpostage.cost=save-baseline"
                : "save baseline " + measured.judgement().baselineName() + " again";
        return toAccept(report, broken, renewal, measured.comesFromTest() ? " in @MessageCost" : "");
    }

    /** How to accept the growth of a report's suites, given their broken limits in the order shown. */
    public static Optional<String> toAcceptSuites(Result report, List<TestSuite.Check> shown) {
        List<Limit> broken =
                shown.stream().flatMap(check -> check.limit().stream()).toList();
        // a save only rewrites the entries that break the limits which it is given
        boolean own =
                broken.stream().anyMatch(limit -> limit.needsBaseline() && !(limit.origin() instanceof Origin.BuiltIn));
        return toAccept(report, broken, "save the baseline again" + (own ? " with the same --limit" : ""), "");
    }

    /** No option sets the limit on a suite's background threads. */
    public static Optional<String> toAcceptRemainder(Result report) {
        return Optional.of("If this cost is intended, save the baseline again.")
                .filter(_ -> report.differences().isEmpty());
    }

    /** Empty if {@code AcceptSections} says it all. */
    private static Optional<String> toAccept(Result report, List<Limit> broken, String renewal, String place) {
        boolean onlyGrowth = broken.stream().allMatch(Limit::needsBaseline);
        if (!report.acceptances().isEmpty()) {
            String advice =
                    "A commit message cannot accept a cost above a fixed limit. Change that limit" + place + ".";
            return onlyGrowth ? Optional.empty() : Optional.of(advice);
        }
        List<String> steps = new ArrayList<>();
        if (report.differences().isEmpty() && broken.stream().anyMatch(Limit::needsBaseline)) {
            steps.add(renewal);
        } else if (place.isEmpty() && !broken.isEmpty() && onlyGrowth) {
            return Optional.empty();
        }
        if (steps.isEmpty() || !onlyGrowth) {
            boolean onClasses = !broken.isEmpty()
                    && broken.stream()
                            .allMatch(limit ->
                                    limit.needsBaseline() || limit.complexity().isPresent());
            String raise = steps.isEmpty() ? "raise the limit" : "raise the fixed limit";
            steps.add((onClasses ? "change the limit to the new class" : raise) + place);
        }
        return Optional.of("If this cost is intended, " + String.join(" and ", steps) + ".");
    }

    /** How to get a flame graph; empty for a test or an upgrade, which {@code postage flame} cannot measure again. */
    static Optional<String> toSeeCallers(Result report, Measured measured) {
        return report.differences().isPresent()
                        || measured.comesFromTest()
                        || MetricFormatter.broken(measured).stream()
                                .allMatch(id -> id.type().isAboutTheJit())
                ? Optional.empty()
                : Optional.of(flameCommand(measured));
    }

    private static String flameCommand(Measured measured) {
        Optional<Curve> superlinear = SizeDiagnosis.worseClasses(measured).stream()
                .map(SizeDiagnosis.WorseClass::curve)
                .filter(curve -> curve.atLeast().isWorseThan(Complexity.LINEAR)
                        && !SizeDetails.metric(curve).type().isPeak())
                .findFirst();
        if (superlinear.isPresent()) {
            return "To see the call paths that grow faster than linearly, run postage flame --metric '"
                    + SizeDetails.metric(superlinear.get()).displayName() + "' with the same sizes.";
        }
        List<MetricId> broken = MetricFormatter.broken(measured);
        if (broken.stream().anyMatch(id -> id.type().isBackground())) {
            return "To see the call paths, count all threads and run postage flame --by-thread.";
        }
        if (broken.stream().allMatch(id -> id.type().isRetained() || id.type().isPeak())) {
            return "To see where the " + (broken.contains(Peak.METRIC) ? "" : "retained ")
                    + "objects are allocated, run postage flame --metric objects with the same"
                    + " scenario or program.";
        }
        // time follows the counts, so it is only worth drawing if no count broke its limit
        String metric = broken.stream()
                .filter(id -> !MetricId.standard().contains(id)
                        && !id.type().isRetained()
                        && !id.type().isAboutTheJit()
                        && !id.type().isPeak())
                .filter(id -> !id.type().isTime() || broken.size() == 1)
                .findFirst()
                .map(id -> " --metric '" + id.label() + "'")
                .orElse("");
        if (measured.before().isEmpty()) {
            return "To see the call paths, run postage flame" + metric + " with the same scenario or program.";
        }
        String baseline = measured.judgement().baselineName();
        return "To see the call paths that grew, run postage flame ..." + metric + " --save-baseline " + baseline
                + " on the old code, then postage flame ..." + metric + " --baseline " + baseline + " on the new code.";
    }
}
