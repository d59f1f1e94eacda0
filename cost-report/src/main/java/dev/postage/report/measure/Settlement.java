package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.OutlierFilter;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes further runs of a scenario whose JVMs did not count alike, as long as one more can settle it: it shows which of them was
 * disturbed, or on which side of a limit a number is that varies.
 *
 * @param runs of the scenario
 * @param series what was asked for
 * @param planned the scenario
 * @param judge has the cost of measurements judged
 */
record Settlement(
        NotifyingRunner runs, RunSeries series, PlannedScenario planned, Function<List<RunSet>, Judged> judge) {
    /** So many JVMs handle the most deliveries in the end; more would hardly change what they say. */
    private static final int MOST = 6;

    /** The same for numbers that have to be exact: two that differ from others cannot both have been disturbed. */
    private static final int MOST_EXACT = 3;

    /** The lowest and the highest of fewer say little. */
    private static final int LEAST = 3;

    Judged of(RunSet first) throws LaunchException, RunException, InterruptedException {
        RunSet all = first;
        while (true) {
            if (OutlierFilter.agreed(all)) {
                return judged(all);
            }
            Optional<RunSet> agreed = OutlierFilter.of(all);
            if (agreed.isPresent()) {
                return judged(agreed.get());
            }
            if (open() && all.largest().size() >= LEAST) {
                Judged judged = judged(all);
                if (judged.cost().exact()
                        || isDecided(judged.verdict())
                        || all.largest().size() >= MOST) {
                    return judged;
                }
            } else if (!open() && all.largest().size() >= MOST_EXACT) {
                return judged(all);
            }
            all = more(all);
        }
    }

    private boolean open() {
        return planned.scenario().expectation() == Expectation.OPEN;
    }

    /** A limit that seems broken is worth another look: one more low number may show that it is not. */
    private static boolean isDecided(Verdict verdict) {
        return !(verdict instanceof Verdict.Undecided) && !(verdict instanceof Verdict.Breach);
    }

    /** One more run, of fewer deliveries where only that one stands alone; without a delivery point always both. */
    private RunSet more(RunSet all) throws LaunchException, RunException, InterruptedException {
        if (all.oneJvm()) {
            return all.with(run(all.upper()));
        }
        boolean marked = planned.plan().hasDeliveryPoint();
        boolean largestAgree = all.largest().stream()
                        .map(run -> run.measured().methods())
                        .distinct()
                        .count()
                == 1;
        boolean smallerAlone = largestAgree && all.repeated(all.lower()).size() == 1;
        RunSet more = all;
        if (!marked || smallerAlone) {
            more = more.with(run(all.lower()));
        }
        return marked && smallerAlone ? more : more.with(run(all.upper()));
    }

    private Run run(Run repeated) throws LaunchException, InterruptedException {
        // as the runs that it is compared with
        return runs.run(repeated.n(), series.start(1));
    }

    private Judged judged(RunSet all) {
        return judge.apply(List.of(all));
    }
}
