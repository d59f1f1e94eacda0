package dev.postage.report.measure;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.OutlierFilter;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adds runs to a single measurement whose JVMs disagree, for as long as another run can help. It may show which JVM was
 * disturbed, or on which side of a limit a varying number lies.
 *
 * @param measurement yields one measurement
 * @param mayVary whether the scenario is allowed to have numbers that are not exact
 * @param judge checks a measurement against the scenario's limits
 */
record RetryUntilDecided(
        RunStrategy measurement, Deliveries deliveries, boolean mayVary, Function<RunSet, Judged> judge)
        implements RunStrategy {
    /** The lowest and the highest of fewer JVMs say little about the spread. */
    private static final int MIN_JVMS_IF_VARYING = 3;

    /** More JVMs would hardly change the verdict. */
    private static final int MAX_JVMS_IF_VARYING = 6;

    /** If three JVMs do not expose a single outlier, the numbers are not exact. */
    private static final int MAX_JVMS_IF_EXACT = 3;

    @Override
    public Step next(List<Run> made) throws RunException {
        return switch (measurement.next(made)) {
            case Next next -> next;
            case Done first -> afterFirstMeasurement(first, made);
        };
    }

    private Step afterFirstMeasurement(Done first, List<Run> made) throws RunException {
        List<Run> retries = made.subList(first.runsUsed(), made.size());
        RunSet all = first.measurements().getFirst();
        for (Run retry : retries) {
            all = all.with(retry);
        }
        if (retriesInPairs(all) && retries.size() % 2 == 1) {
            return again(all.upper());
        }
        Optional<RunSet> result = result(all);
        return result.isPresent() ? new Done(result.get(), made.size()) : again(toRepeat(all));
    }

    @Override
    public List<Next> following(List<Run> made) throws RunException {
        return measurement.following(made);
    }

    @Override
    public int expectedRuns() {
        return measurement.expectedRuns();
    }

    /** Empty if another run is worthwhile. */
    private Optional<RunSet> result(RunSet all) {
        if (OutlierFilter.agreed(all) || isConfirmedByBaseline(all) || isClearForServer(all) || spins(all)) {
            return Optional.of(all);
        }
        Optional<RunSet> withoutOutlier = OutlierFilter.of(all);
        if (withoutOutlier.isPresent()) {
            return withoutOutlier;
        }
        return isEnough(all) ? Optional.of(all) : Optional.empty();
    }

    private boolean spins(RunSet all) {
        return Spinning.in(all.made()).isPresent()
                && judge.apply(all).cost().scenario().expectation() != Expectation.VARIES;
    }

    /**
     * Whether a single JVM has repeated the baseline. The JVMs that recorded the baseline take the place of a second
     * one.
     */
    private boolean isConfirmedByBaseline(RunSet all) {
        return all.oneJvm() && all.controls().isEmpty() && judge.apply(all).repeatsBaseline();
    }

    /**
     * Whether the verdict on a server's test is clear without further JVMs. A server is slow to start and hardly ever
     * exact, so its test gets more JVMs only if noise could change the verdict.
     */
    private boolean isClearForServer(RunSet all) {
        if (!all.oneJvm() || !all.fingerprint().countsRequests()) {
            return false;
        }
        Judged judged = judge.apply(all);
        if (all.controls().isEmpty()) {
            return judged.verdict() instanceof Verdict.Pass;
        }
        return judged.verdict() instanceof Verdict.Breach breach
                && breach.broken().stream().anyMatch(check -> isBeyondNoise(check, judged.cost()));
    }

    private static boolean isBeyondNoise(LimitCheck check, Cost cost) {
        Amount lowest = cost.lowest(check.limit().measure());
        long noise = cost.highest(check.limit().measure()).minus(lowest).difference()
                + lowest.difference() * NoiseThresholds.SINGLE_JVM_NOISE_PERCENT / 100;
        return check.allowed()
                .filter(allowed -> !allowed.permits(new Amount(lowest.difference() - noise, lowest.messages())))
                .isPresent();
    }

    private boolean isEnough(RunSet all) {
        int jvms = all.largest().size();
        if (!mayVary) {
            return jvms >= MAX_JVMS_IF_EXACT;
        }
        return jvms >= MAX_JVMS_IF_VARYING || (jvms >= MIN_JVMS_IF_VARYING && isDecided(judge.apply(all)));
    }

    /**
     * Whether further runs are unnecessary. A limit that seems to be broken deserves another look, since one more low
     * number may show that it holds. There is no such number if the JVMs differ only outside the messages that are
     * measured.
     */
    private static boolean isDecided(Judged judged) {
        Cost cost = judged.cost();
        boolean agreed =
                cost.repeatable() && cost.stability().otherWindow().stream().allMatch(Cost::repeatable);
        return switch (judged.verdict()) {
            case Verdict.Undecided _, Verdict.Breach _ -> agreed;
            case Verdict.Pass _,
                    Verdict.Improved _,
                    Verdict.NotExact _,
                    Verdict.NotComparable _,
                    Verdict.NoBaseline _ -> true;
        };
    }

    /**
     * Whether runs are repeated in pairs. Without a delivery point only the difference of two runs means anything, so
     * both are repeated.
     */
    private static boolean retriesInPairs(RunSet all) {
        return all.upper().window().isEmpty();
    }

    /** The smaller run if it is the only one that nothing confirms, otherwise the largest. */
    private static Run toRepeat(RunSet all) {
        if (all.oneJvm()) {
            return all.upper();
        }
        boolean largestAgree = all.largest().stream()
                .allMatch(run -> run.measured().agreesWith(all.upper().measured()));
        boolean smallerAlone = largestAgree && all.repeated(all.lower()).size() == 1;
        return smallerAlone || retriesInPairs(all) ? all.lower() : all.upper();
    }

    /** A retry starts like the runs that it is compared with. */
    private Next again(Run run) {
        return deliveries.run(run.n(), 1);
    }
}
