package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;

/**
 * Ends a measurement whose first counts show that its messages are expensive. It reads the runs that are made anyway, and adds one
 * short run if they suggest so. Not thread-safe.
 */
final class ExpensiveMessageCheck implements RunCheck {
    /** N messages with more instructions than this are expensive. Observed: in Jdbi, counting that many by line takes about half a minute. */
    static final long BUDGET = 500_000_000;

    /**
     * The first message also loads classes, so it overstates the others. A short run is only worth its JVM if N such messages would
     * take minutes.
     */
    private static final long FIRST_MESSAGE_FACTOR = 100;

    private static final long SHORT_RUN = 20;

    private final long mostPerMessage;
    private final boolean startsWithShortRun;
    private boolean triedShortRun;
    private Optional<Run> shortRun = Optional.empty();
    private boolean ended;

    /**
     * A check for one measurement.
     *
     * @param messages its N, above 100
     * @param startsWithShortRun for a measurement that has no small run of its own; needs a delivery point
     */
    ExpensiveMessageCheck(long messages, boolean startsWithShortRun) {
        this.mostPerMessage = BUDGET / messages;
        this.startsWithShortRun = startsWithShortRun;
    }

    /** Whether it has ended the measurement. */
    boolean ended() {
        return ended;
    }

    @Override
    public void check(List<Run> made, Trial trial) throws LaunchException, InterruptedException {
        ended = ended || (made.size() <= 2 && isExpensive(made, trial));
        if (ended) {
            throw new LaunchException("stopped, because its messages are expensive");
        }
    }

    private boolean isExpensive(List<Run> made, Trial trial) throws InterruptedException {
        if (made.isEmpty()) {
            return startsWithShortRun && isExpensiveInShortRun(made, trial);
        }
        Run last = made.get(made.size() - 1);
        if (last.n() == 1) {
            return instructions(last) > FIRST_MESSAGE_FACTOR * mostPerMessage && isExpensiveInShortRun(made, trial);
        }
        // fewer messages would miss a cost that only sets in later, so the early ones must be expensive too
        return last.window().isPresent()
                ? isExpensiveAround(100, last) && shortRun(trial).isPresent()
                : isExpensiveBetween(made.get(0), last) && isExpensiveInShortRun(made, trial);
    }

    private boolean isExpensiveInShortRun(List<Run> made, Trial trial) throws InterruptedException {
        return shortRun(trial)
                .filter(run ->
                        run.window().isPresent() ? isExpensiveAround(10, run) : isExpensiveBetween(made.get(0), run))
                .isPresent();
    }

    /** Empty if it fails, as it does in a program that only has input for the usual numbers. */
    private Optional<Run> shortRun(Trial trial) throws InterruptedException {
        if (!triedShortRun) {
            triedShortRun = true;
            try {
                shortRun = Optional.of(trial.run(SHORT_RUN));
            } catch (LaunchException e) {
                // the measurement's own runs report any other fault
            }
        }
        return shortRun;
    }

    /** One-time work falls on only one side of the mark. The agent reads its counters at powers of ten. */
    private boolean isExpensiveAround(long mark, Run run) {
        long warmUp = mark / 10;
        if (!run.beginnings().keySet().containsAll(List.of(warmUp, mark))) {
            return false;
        }
        long atMark = run.beginnings().get(mark).total().instructions();
        long before = atMark - run.beginnings().get(warmUp).total().instructions();
        return before > (mark - warmUp) * mostPerMessage
                && instructions(run) - atMark > (run.n() - mark) * mostPerMessage;
    }

    private boolean isExpensiveBetween(Run smaller, Run larger) {
        return instructions(larger) - instructions(smaller) > (larger.n() - smaller.n()) * mostPerMessage;
    }

    private static long instructions(Run run) {
        return run.measured().total().instructions();
    }
}
