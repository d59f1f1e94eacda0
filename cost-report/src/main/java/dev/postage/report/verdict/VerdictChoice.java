package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Fingerprint;
import java.util.List;
import java.util.Optional;

/** One scenario's findings, of which the most serious becomes the verdict. */
record VerdictChoice(
        Cost cost,
        Optional<Baseline> known,
        Optional<Recorded> comparable,
        Optional<OtherBuild> build,
        List<LimitCheck> checks,
        List<Verdict.Obstacle> obstacles) {

    Verdict verdict() {
        boolean canCheckLimits = obstacles.stream().allMatch(Verdict.Obstacle::ofAPart);
        return notExact()
                .or(() -> canCheckLimits ? breach() : Optional.empty())
                .or(this::notComparable)
                .or(this::uncheckedGrowth)
                .or(this::undecided)
                .or(this::noBaseline)
                .or(this::improved)
                .orElse(new Verdict.Pass());
    }

    private Optional<Verdict> notExact() {
        if (cost.scenario().expectation() != Expectation.EXACT) {
            return Optional.empty();
        }
        Optional<Exactness.Differing> measurements =
                cost.exactness() instanceof Exactness.Differing differing ? Optional.of(differing) : Optional.empty();
        Optional<Linearity> growth = cost.stability().linearity().filter(linearity -> !linearity.linear());
        return measurements.isEmpty() && growth.isEmpty()
                ? Optional.empty()
                : Optional.of(new Verdict.NotExact(measurements, growth));
    }

    private Optional<Verdict> notComparable() {
        return obstacles.isEmpty() ? Optional.empty() : Optional.of(new Verdict.NotComparable(obstacles));
    }

    private Optional<Verdict> breach() {
        List<LimitCheck> broken = checks.stream().filter(LimitCheck::fails).toList();
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        if (comparable.isEmpty()) {
            return Optional.of(new Verdict.Breach(broken, List.of(), List.of(), List.of(), obstacles));
        }
        List<MetricId> metrics = broken.stream()
                .filter(check -> check.limit().measure().phase() != Phase.COLD)
                .map(LimitCheck::metric)
                .distinct()
                .toList();
        BaselineDiff diff = new BaselineDiff(comparable.get(), cost);
        List<MethodGrowth> grown = Rankings.most(diff.methods(), MethodGrowth::more, diff.rankingMetrics(metrics));
        List<TypeGrowth> types = Rankings.most(diff.types(), TypeGrowth::more, metrics);
        return Optional.of(new Verdict.Breach(broken, grown, types, diff.grownItems(metrics), obstacles));
    }

    /**
     * A limit on growth stays open if another platform may be the cause, or if the baseline lacks the range of counts
     * that vary.
     */
    private Optional<Verdict> uncheckedGrowth() {
        if (comparable.isEmpty()) {
            return Optional.empty();
        }
        Fingerprint before = comparable.get().fingerprint();
        boolean open = checks.stream()
                .anyMatch(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED && !check.undecided());
        if (build.isPresent() && open) {
            return otherConditions(before.obstaclesTo(cost.runs().fingerprint()));
        }
        if (cost.scenario().expectation() == Expectation.VARIES
                && !comparable.get().declaredToVary()) {
            return otherConditions(
                    List.of(new Fingerprint.Difference("expect", Optional.empty(), Optional.of("varies"))));
        }
        return Optional.empty();
    }

    private static Optional<Verdict> otherConditions(List<Fingerprint.Difference> differences) {
        return Optional.of(new Verdict.NotComparable(List.of(new Verdict.Obstacle.OtherFingerprint(differences))));
    }

    private Optional<Verdict> undecided() {
        List<LimitCheck> between = checks.stream().filter(LimitCheck::undecided).toList();
        return between.isEmpty() ? Optional.empty() : Optional.of(new Verdict.Undecided(between));
    }

    private Optional<Verdict> noBaseline() {
        return known.flatMap(baseline -> baseline instanceof Baseline.Absent absent
                ? Optional.of(new Verdict.NoBaseline(absent))
                : Optional.empty());
    }

    // Varying counts are below the baseline half of the time, and a saving on another JDK may be due to that JDK.
    private Optional<Verdict> improved() {
        if (cost.scenario().expectation() == Expectation.VARIES || build.isPresent()) {
            return Optional.empty();
        }
        return comparable
                // a metric that was not counted may have got worse
                .filter(recorded -> recorded.limitedBeyond(cost.metrics()).isEmpty())
                .filter(recorded -> ClassChange.worse(recorded, cost).isEmpty())
                .map(recorded -> new BaselineDiff(recorded, cost).movement())
                .filter(movement ->
                        movement.higher().isEmpty() && movement.lower().stream().anyMatch(this::provesImprovement))
                .map(movement -> new Verdict.Improved(movement.lower()));
    }

    /** Locks, native calls and the like follow the threads' timing too closely, unless the cost is exact. */
    private boolean provesImprovement(MetricId lower) {
        // one global lock in place of several is fewer, but no better
        if (lower.type().isBackground()
                || lower.type() == MetricType.COMPILED_BYTES
                || lower.type() == MetricType.LOCKS_SHARED
                || lower.type() == MetricType.LOCKS_READ) {
            return false;
        }
        return !lower.type().isBuiltIn()
                || lower.type().defaultLimit().isPresent()
                || (cost.repeatable() && cost.spread().width(lower) == 0);
    }
}
