package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.Tally;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Ends a measurement whose first counts show that its messages exceed the {@link RunBudget}. It reads the runs that are made anyway, and
 * adds short runs if they suggest so. Fewer messages would miss a cost that only sets in later, so the early ones must be expensive
 * too. Not thread-safe.
 */
final class ExpensiveMessageCheck implements RunCheck {
    private static final long SHORT_RUN = 2 * RunBudget.FEW;
    private static final long SHORTEST_RUN = 2 * RunBudget.FEWEST;

    /** With more expensive messages, the short run that rules out a long warm-up would take longer than the whole measurement. */
    private static final long MOST_FOR_SHORT_RUN = 100_000_000;

    private final long usual;
    private final boolean startsWithShortRun;

    /** By their number of messages. Empty if a run failed, as it does in a program that only has input for the usual numbers. */
    private final NavigableMap<Long, Optional<Run>> runs = new TreeMap<>();

    private long length;

    /**
     * A check for one measurement.
     *
     * @param usual its N
     * @param startsWithShortRun for a measurement that has no small run of its own
     */
    ExpensiveMessageCheck(long usual, boolean startsWithShortRun) {
        this.usual = usual;
        this.length = usual;
        this.startsWithShortRun = startsWithShortRun;
    }

    /** The N that suits the messages. If it is not the usual one, the measurement has been ended. */
    long length() {
        return length;
    }

    @Override
    public void check(List<Run> made, Trial trial) throws LaunchException, InterruptedException {
        if (length == usual && made.size() <= 2) {
            length = lengthAfter(made, trial);
        }
        if (length < usual) {
            throw new LaunchException("stopped, because its messages are expensive");
        }
    }

    long lengthAfter(List<Run> made, Trial trial) throws InterruptedException {
        if (made.isEmpty()) {
            return startsWithShortRun && mayBeExpensive(trial) ? byShortRuns(trial) : usual;
        }
        Run last = made.getLast();
        runs.put(last.n(), Optional.of(last));
        if (last.n() == 1) {
            // the first message also loads classes, so it overstates the others
            return RunBudget.isFarOver(effort(last), usual) ? byShortRuns(trial) : usual;
        }
        if (lengthFor(last) == usual || run(SHORT_RUN, trial).isEmpty()) {
            return usual;
        }
        boolean expensiveSoon = last.window().isPresent() && usual > RunBudget.ENOUGH_FOR_LEAKS;
        return Math.min(byShortRuns(trial), expensiveSoon ? RunBudget.ENOUGH_FOR_LEAKS : usual);
    }

    private boolean mayBeExpensive(Trial trial) throws InterruptedException {
        Optional<Run> shortest = run(SHORTEST_RUN, trial);
        if (shortest.isEmpty()) {
            return false;
        }
        Run run = shortest.get();
        long first = run.window().isPresent() ? effortUpTo(1, run) : 0;
        boolean suspect = RunBudget.isFarOver(first, usual)
                || RunBudget.length((effort(run) - first) / (run.n() - 1), usual) < usual;
        // without a delivery point, only another run shows the share of the startup
        return suspect && (run.window().isPresent() || run(1, trial).isPresent());
    }

    private long byShortRuns(Trial trial) throws InterruptedException {
        Optional<Run> first = runs.getOrDefault(1L, Optional.empty());
        if (first.isEmpty() || effort(first.get()) > MOST_FOR_SHORT_RUN) {
            Optional<Run> shortest = run(SHORTEST_RUN, trial);
            if (shortest.isPresent() && steadyEffort(shortest.get()) > MOST_FOR_SHORT_RUN) {
                return RunBudget.FEWEST;
            }
        }
        Optional<Run> shortRun = run(SHORT_RUN, trial);
        long suitable = shortRun.map(this::lengthFor).orElse(usual);
        if (suitable == usual || suitable > RunBudget.FEW) {
            return suitable;
        }
        long earliest = run(SHORTEST_RUN, trial).map(this::lengthFor).orElse(usual);
        return Math.max(lengthFor(shortRun.orElseThrow()), Math.min(earliest, RunBudget.FEW));
    }

    private Optional<Run> run(long messages, Trial trial) throws InterruptedException {
        if (!runs.containsKey(messages)) {
            try {
                runs.put(messages, Optional.of(trial.run(messages)));
            } catch (LaunchException _) {
                // the measurement's own runs report any other fault
                runs.put(messages, Optional.empty());
            }
        }
        return runs.get(messages);
    }

    private long lengthFor(Run run) {
        return RunBudget.length(steadyEffort(run), usual);
    }

    /** The effort of one message; 0 if it is unknown. */
    private long steadyEffort(Run run) {
        if (run.window().isPresent()) {
            return effortAround(Math.min(RunBudget.below(run.n()), RunBudget.ENOUGH_FOR_LEAKS), run);
        }
        return runs.headMap(run.n(), false).descendingMap().values().stream()
                .flatMap(Optional::stream)
                .findFirst()
                .map(smaller -> perMessage(effort(run) - effort(smaller), run.n() - smaller.n()))
                .orElse(0L);
    }

    /** One-time work falls on only one side of a mark, so the cheaper side decides. */
    private static long effortAround(long earliest, Run run) {
        SortedMap<Long, Tally> later = run.beginnings().tailMap(earliest);
        long warmUp = Math.max(1, earliest / 10);
        if (later.isEmpty() || !run.beginnings().containsKey(warmUp)) {
            return 0;
        }
        long mark = later.firstKey();
        return Math.min(
                perMessage(effortUpTo(mark, run) - effortUpTo(warmUp, run), mark - warmUp),
                perMessage(effort(run) - effortUpTo(mark, run), run.n() - mark));
    }

    private static long perMessage(long effort, long messages) {
        return (effort + messages - 1) / messages;
    }

    private static long effortUpTo(long message, Run run) {
        return RunBudget.effort(run.beginnings().get(message).total());
    }

    private static long effort(Run run) {
        return RunBudget.effort(run.measured().total());
    }
}
