package dev.postage.report.document.text;

import static dev.postage.report.runs.NoiseThresholds.DOMINANT_BACKGROUND_FACTOR;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Measured;
import dev.postage.report.result.OtherThreads.Pool;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint.CountedThreads;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.ThreadFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says which work on other threads was left out, and how to count them. */
public final class ThreadNotes {
    private static final int MAX_NAMES = 2;
    private static final String NEVER_RAN = " of the tasks that the largest run handed over never ran, so they are not"
            + " counted. Unless they were cancelled, wait for them before the program ends.";

    private ThreadNotes() {}

    /** One note for each scenario whose threads Postage chose, or in which the user's choice misses nearly all the work. */
    public static List<String> notes(Result report) {
        return report.measured().stream()
                .filter(measured -> !measured.metricDetails().otherPools().isEmpty())
                .filter(measured -> isDefault(report, measured) || missesMost(measured))
                .map(measured -> measured.name() + ": " + note(measured))
                .toList();
    }

    /** One note for each scenario whose counted methods handed tasks to other threads that never ran them. */
    public static List<String> pendingTasks(Result report) {
        return ScenarioNotes.named(
                report,
                measured -> Optional.of(
                                report.rows().metadata(measured).warnings().pendingTasks())
                        .filter(tasks -> tasks > 0)
                        .map(tasks -> tasks + NEVER_RAN));
    }

    private static boolean isDefault(Result report, Measured measured) {
        return report.rows().metadata(measured).fingerprint().threads() == CountedThreads.DELIVERING;
    }

    private static boolean missesMost(Measured measured) {
        return total(measured).instructions() / DOMINANT_BACKGROUND_FACTOR
                > measured.steady().of(Metric.INSTRUCTIONS).difference();
    }

    private static String note(Measured measured) {
        Stream<String> counted = measured.largest().threads().entrySet().stream()
                .filter(thread -> thread.getValue().included())
                .map(thread -> ThreadFilter.pool(thread.getKey()));
        return "counted " + names(counted) + ", but not "
                + names(measured.metricDetails().otherPools().stream().map(Pool::name))
                + " (" + perMessage(total(measured).exactPart(), measured.messages()) + operations(measured)
                + "). Choose with --threads.";
    }

    private static String operations(Measured measured) {
        Counts work = total(measured).builtInPart();
        Function<MetricId, Amount> amount = metric -> new Amount(metric.of(work), measured.messages());
        String listed = MetricWords.list(MetricId.standardAnd(work.extra().keySet()), amount, amount);
        return listed.isEmpty() ? "" : ", with " + listed;
    }

    /**
     * The total work of other threads. The instructions are the metric's if it has any, so that a report shows only one
     * estimate.
     */
    private static Counts total(Measured measured) {
        Counts sum =
                measured.metricDetails().otherPools().stream().map(Pool::work).reduce(Counts.ZERO, Counts::plus);
        long estimate = measured.steady().has(BackgroundCost.METRIC)
                ? measured.steady().of(BackgroundCost.METRIC).difference()
                : 0;
        return estimate > 0 ? new Counts(estimate, sum.blocks(), sum.bytes(), sum.extra()) : sum;
    }

    private static String names(Stream<String> pools) {
        return PlainText.abridged(pools.distinct().map(ThreadNotes::name).toList(), ", ", MAX_NAMES, "thread pool");
    }

    /** The name of a pool for people. Virtual threads usually have none. */
    public static String name(String pool) {
        return pool.isEmpty() ? "(unnamed threads)" : pool;
    }

    /** For example {@code 1,645.6 instructions, 10.0 objects per message}, with any requested metrics. */
    static String perMessage(Counts work, long messages) {
        List<MetricId> all =
                MetricId.standardAnd(Items.removedFrom(work).extra().keySet());
        List<MetricId> metrics = new ArrayList<>(MetricFormatter.primary(all));
        metrics.remove(Metric.BYTES);
        return MetricFormatter.list(metrics, metric -> Numbers.perMessage(new Amount(metric.of(work), messages)))
                + " per message";
    }
}
