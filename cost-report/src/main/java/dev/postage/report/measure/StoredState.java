package dev.postage.report.measure;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether a run finds what an earlier one has stored, as when a program skips the IDs that it knows. Its runs
 * then do different work for the same messages, and their difference is not the cost of a message.
 *
 * <p>If an earlier command has already stored every message, all runs agree. That is only noticed if the IDs are
 * random.
 */
final class StoredState {
    /** How a program stores and finds things. */
    private static final List<MetricId> TRANSFERS = Stream.of(
                    MetricType.SQL_STATEMENTS,
                    MetricType.SQL_ROWS,
                    MetricType.HTTP_CALLS,
                    MetricType.FILE_BYTES_WRITTEN,
                    MetricType.FILE_OPERATIONS,
                    MetricType.FILE_BYTES_READ,
                    MetricType.SOCKET_BYTES_WRITTEN)
            .map(type -> MetricId.parse(type.key()).orElseThrow())
            .toList();

    /** A difference is notable from a sixteenth of a run's messages, and of their cost. */
    private static final int NOTABLE_DIVISOR = 16;

    /** Like {@link #NOTABLE_DIVISOR}, for instructions, which also vary with timing. */
    private static final int NOTABLE_INSTRUCTIONS_DIVISOR = 3;

    /** Two runs agree if they are this many times closer to each other than to the first. */
    private static final int AGREEMENT_FACTOR = 32;

    private final Run first;
    private final List<Run> smaller;
    private final List<Run> repeats = new ArrayList<>();

    /** @param made the runs of a measurement, in the order in which they were made */
    StoredState(List<Run> made) {
        long size = made.stream().mapToLong(Run::n).max().orElseThrow();
        made.stream().filter(run -> run.n() == size).forEach(repeats::add);
        first = repeats.removeFirst();
        smaller = made.stream().takeWhile(run -> run.n() < size).toList();
    }

    /**
     * The metric that shows it; empty if the runs are independent. Makes further runs only if there is reason to doubt.
     *
     * @param reachedOut whether the program wrote a file or reached another process
     * @param again makes one more run
     * @param withFreshSeeds makes one that draws other random numbers than any run before
     * @throws LaunchException if such a run fails
     */
    Optional<MetricId> find(boolean reachedOut, RunCheck.Trial again, RunCheck.Trial withFreshSeeds)
            throws LaunchException, InterruptedException {
        if (reachedOut) {
            // a stored offset shows only in the work that is skipped
            for (MetricId metric : Stream.concat(TRANSFERS.stream(), Stream.of(Metric.INSTRUCTIONS))
                    .toList()) {
                if ((!repeats.isEmpty() || isOutOfLine(metric)) && staysChanged(metric, repeats, again)) {
                    return Optional.of(metric);
                }
            }
        }
        // an earlier command may have stored all the IDs that the fixed seeds give, and then today's runs agree
        boolean mayStore = TRANSFERS.stream().anyMatch(metric -> isNotable(metric, ofMessages(first, metric)));
        if (mayStore && !first.metadata().observations().randomClasses().isEmpty()) {
            List<Run> fresh = new ArrayList<>();
            for (MetricId metric : TRANSFERS) {
                if (staysChanged(metric, fresh, withFreshSeeds)
                        && addsToEachMessage(metric, fresh.getFirst(), again, withFreshSeeds)) {
                    return Optional.of(metric);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the messages of the largest run cost something else than those of the run before. */
    private boolean isOutOfLine(MetricId metric) {
        if (smaller.size() < 2) {
            return false;
        }
        Run before = smaller.getLast();
        long start = smaller.getFirst().n();
        double scale = (double) (first.n() - start) / (before.n() - start);
        return isNotable(metric, ofMessages(first, metric) - Math.round(scale * ofMessages(before, metric)));
    }

    /**
     * Whether two later runs differ from the first, and not by chance: they agree, or the amount keeps growing.
     *
     * @param later gets the runs that it lacks
     */
    private boolean staysChanged(MetricId metric, List<Run> later, RunCheck.Trial trial)
            throws LaunchException, InterruptedException {
        if (later.isEmpty()) {
            later.add(trial.run(first.n()));
        }
        long change = total(later.get(0), metric) - total(first, metric);
        if (!isNotable(metric, change)) {
            return false;
        }
        if (later.size() == 1) {
            later.add(trial.run(first.n()));
        }
        long next = total(later.get(1), metric) - total(later.get(0), metric);
        boolean reads = metric.type() == MetricType.SQL_ROWS || metric.type() == MetricType.FILE_BYTES_READ;
        return (reads && change > 0 && next > 0) || AGREEMENT_FACTOR * Math.abs(next) <= Math.abs(change);
    }

    /** Fresh seeds also change the start of a run, because the JDK reads files to get them. */
    private boolean addsToEachMessage(MetricId metric, Run fresh, RunCheck.Trial again, RunCheck.Trial withFreshSeeds)
            throws LaunchException, InterruptedException {
        Run cold = smaller.isEmpty() ? again.run(1) : smaller.getFirst();
        long atStart = total(withFreshSeeds.run(cold.n()), metric) - total(cold, metric);
        long added = total(fresh, metric) - total(first, metric) - atStart;
        return added > 0 && isNotable(metric, added);
    }

    private boolean isNotable(MetricId metric, long difference) {
        int divisor = metric == Metric.INSTRUCTIONS ? NOTABLE_INSTRUCTIONS_DIVISOR : NOTABLE_DIVISOR;
        return Math.abs(difference) > Math.max(first.n(), ofMessages(first, metric)) / divisor + 1;
    }

    /** What a run has counted beyond its start. */
    private long ofMessages(Run run, MetricId metric) {
        return total(run, metric) - (smaller.isEmpty() ? 0 : total(smaller.getFirst(), metric));
    }

    private static long total(Run run, MetricId metric) {
        return metric.of(run.measured().total());
    }
}
