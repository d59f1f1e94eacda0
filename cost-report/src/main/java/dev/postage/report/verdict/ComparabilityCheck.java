package dev.postage.report.verdict;

import static dev.postage.report.runs.NoiseThresholds.SHUTDOWN_WORK_DIVISOR;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.Recorded.CoverageSize;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Fingerprint.CountedThreads;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.UncountedReach;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.Verdict.Obstacle;
import dev.postage.report.verdict.Verdict.Obstacle.LowerCoverage;
import dev.postage.report.verdict.Verdict.Obstacle.LowerCoverage.Kind;
import dev.postage.report.verdict.Verdict.Obstacle.UnmeasuredMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the reasons why a cost must not be compared with its baseline or its limits. */
final class ComparabilityCheck {
    private ComparabilityCheck() {}

    static List<Obstacle> between(Optional<Recorded> recorded, Cost cost, List<Limit> limits) {
        List<Obstacle> obstacles = new ArrayList<>();
        List<Coverage.Uncounted> failed = UncountedReach.inSteadyCost(cost.runs());
        if (!failed.isEmpty()) {
            obstacles.add(new Obstacle.FailedClasses(failed));
        }
        Unit unit = cost.runs().fingerprint().unit();
        boolean absolute = limits.stream().anyMatch(limit -> !limit.needsBaseline());
        if (absolute && unit != Unit.INSTRUCTIONS) {
            obstacles.add(new Obstacle.OtherUnit(unit));
        }
        laterWork(cost).ifPresent(obstacles::add);
        cost.runs()
                .metadata()
                .observations()
                .storedMetric()
                .map(Obstacle.StoredState::new)
                .ifPresent(obstacles::add);
        recorded.ifPresent(before -> addDifferences(before, cost, obstacles));
        limits.stream()
                .flatMap(limit ->
                        unmeasured(limit, recorded, cost)
                                .or(() -> uncountedOneTimeWork(limit, recorded, cost))
                                .stream())
                .distinct()
                .forEach(obstacles::add);
        return List.copyOf(obstacles);
    }

    /** Finds work after the last message that is too large to be an ordinary shutdown. */
    private static Optional<Obstacle> laterWork(Cost cost) {
        Counts later = cost.later();
        boolean applies = cost.scenario().expectation() == Expectation.OPEN
                || cost.runs().fingerprint().threads() == CountedThreads.DELIVERING;
        if (applies && later.instructions() > cost.figures().steady().instructions() / SHUTDOWN_WORK_DIVISOR) {
            return Optional.of(new Obstacle.LaterWork(later, cost.figures().messages()));
        }
        return Optional.empty();
    }

    private static Optional<Obstacle> unmeasured(Limit limit, Optional<Recorded> recorded, Cost cost) {
        MetricId metric = limit.metric();
        if (!cost.metrics().contains(metric)) {
            return Optional.of(UnmeasuredMetric.of(metric, cost.uncountedMetrics()));
        }
        if (limit.measure().isOfSomeMessages()) {
            return MessageLimits.obstacle(limit, recorded, cost);
        }
        if (ComplexityLimits.lacksSizes(limit, cost)) {
            return Optional.of(new UnmeasuredMetric(
                    metric.label(), false, Optional.of(ComplexityLimits.NEEDS_SIZES), /* lacksSizes= */ true));
        }
        return recorded.filter(before ->
                        limit.needsBaseline() && !before.figures().metrics().contains(metric))
                .map(_ -> new UnmeasuredMetric(metric.label(), true, Optional.empty()));
    }

    private static void addDifferences(Recorded before, Cost cost, List<Obstacle> obstacles) {
        List<Fingerprint.Difference> differences = PlatformChange.obstaclesAmong(
                before.fingerprint().obstaclesTo(cost.runs().fingerprint()));
        if (!differences.isEmpty()) {
            obstacles.add(new Obstacle.OtherFingerprint(differences));
        }
        otherSizes(before, cost)
                .filter(sizes -> !differences.contains(sizes))
                .ifPresent(sizes -> obstacles.add(new Obstacle.OtherFingerprint(List.of(sizes))));
        List<String> inputs = cost.runs()
                .metadata()
                .observations()
                .workload()
                .differencesFrom(before.metadata().observations().workload());
        if (!inputs.isEmpty()) {
            obstacles.add(new Obstacle.OtherInput(inputs));
        }
        List<String> skipped = NamedMethods.lost(before, cost);
        if (!skipped.isEmpty()) {
            obstacles.add(new Obstacle.SkippedMethods(skipped));
        }
        CoverageSize then = before.scope().coverage();
        CoverageSize now = CoverageSize.of(cost.runs());
        // hidden classes from before the agent's start are not compared: it regenerates those that a program can reach
        if (now.excluded() > then.excluded()) {
            obstacles.add(new LowerCoverage(Kind.EXCLUDED, then.excluded(), now.excluded()));
        }
        long messages = cost.figures().messages();
        if (messages != before.figures().messages()) {
            obstacles.add(new Obstacle.OtherMessages(before.figures().messages(), messages));
        }
    }

    /**
     * The difference in sizes, if there is one. The amounts are those of the largest size, and even unchanged code can
     * have another class over another range.
     */
    static Optional<Fingerprint.Difference> otherSizes(Recorded before, Cost cost) {
        Optional<String> then = before.scaling().map(ComparabilityCheck::sizes);
        Optional<String> now = cost.scaling().map(ComparabilityCheck::sizes);
        return then.equals(now) ? Optional.empty() : Optional.of(new Fingerprint.Difference("sizes", then, now));
    }

    private static String sizes(Scaling scaling) {
        return scaling.sizes().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Why a limit on the cold start or the whole run cannot be checked; empty if no uncounted code affects it. */
    static Optional<Obstacle> uncountedOneTimeWork(Limit limit, Optional<Recorded> recorded, Cost cost) {
        if (!limit.measure().isOfWholeRun()) {
            return Optional.empty();
        }
        String label = limit.measure().label();
        List<Coverage.Uncounted> ran = UncountedReach.inWholeRuns(cost.runs());
        if (!ran.isEmpty()) {
            String reason =
                    ran.getFirst().className() + " could not be counted. Remove the limit, or exclude that class.";
            return Optional.of(new UnmeasuredMetric(label, false, Optional.of(reason)));
        }
        return recorded.filter(before ->
                        limit.needsBaseline() && before.scope().coverage().failed() > 0)
                .map(_ -> new UnmeasuredMetric(label, true, Optional.empty()));
    }
}
