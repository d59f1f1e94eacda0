package dev.postage.report.cost;

import static dev.postage.report.runs.NoiseThresholds.HOUSEKEEPING_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.START_AND_END_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.TIMER_INSTRUCTIONS_PER_MICRO;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Fingerprint.CountedThreads;
import dev.postage.report.runs.Middle;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Estimates the instructions, allocated bytes and expensive operations of the threads that are not counted. They are
 * added up regardless of their names, so that a thread may be new, gone or renamed.
 *
 * <p>A thread that keeps up with the messages shows in the middle of each run, and one that lags behind only in the difference
 * between whole runs. The lower end of the range, which alone can break the default limit, is what every JVM did and no timer explains.
 */
public final class BackgroundCost {
    /** The metric {@code background.instructions}. */
    public static final MetricId METRIC = new ExtraMetric(MetricType.BACKGROUND, MetricType.BACKGROUND.key());

    /** The metric {@code background.bytes}. */
    public static final MetricId BYTES =
            new ExtraMetric(MetricType.BACKGROUND_BYTES, MetricType.BACKGROUND_BYTES.key());

    /** All metrics of the threads that are not counted. */
    public static final List<MetricId> METRICS = Stream.of(MetricType.values())
            .filter(MetricType::isBackground)
            .<MetricId>map(type -> new ExtraMetric(type, type.key()))
            .toList();

    private final MetricId metric;
    private final List<RunSet> measurements;
    private final long messages;
    private final long counted;
    private final Set<String> periodic;

    private BackgroundCost(MetricId metric, List<RunSet> measurements, Figures figures) {
        this.metric = metric;
        this.measurements = measurements;
        this.messages = figures.messages();
        this.counted = counterpart(metric).of(figures.steady());
        this.periodic = measurements.stream()
                .flatMap(runs -> runs.made().stream())
                .flatMap(run -> run.activity().elsewhere().periodic().stream())
                .collect(Collectors.toSet());
    }

    /** What one of these metrics is called on the counted threads. */
    public static MetricId counterpart(MetricId background) {
        return MetricId.parse(background.label().substring(background.label().indexOf('.') + 1))
                .orElseThrow();
    }

    /** The cost with these metrics if only some threads or methods are counted, even if there are no others yet. */
    static Cost addedTo(Cost cost, List<RunSet> measurements) {
        Fingerprint conditions = cost.runs().fingerprint();
        boolean selects = conditions.threads() == CountedThreads.DELIVERING
                || conditions.threads() == CountedThreads.NAMED
                || conditions.inside().isPresent();
        // beside a test's requests runs its client, and a service has a row for its background
        if (!selects || conditions.countsRequests() || cost.serviceRow().isPresent()) {
            return cost;
        }
        Cost all = cost;
        for (MetricId metric : METRICS) {
            if (cost.metrics().contains(counterpart(metric))) {
                all = new BackgroundCost(metric, measurements, cost.figures())
                        .estimate()
                        .addedTo(all);
            }
        }
        return all;
    }

    private AddedMetrics estimate() {
        List<Long> all = byJvm((_, work) -> counterpart(metric).of(work));
        long median = all.get((all.size() - 1) / 2);
        if (median < counted / HOUSEKEEPING_DIVISOR) {
            return metric(0, 0, 0);
        }
        return metric(Math.min(all.getFirst(), byJvm(this::beyondTimers).getFirst()), median, all.getLast());
    }

    private AddedMetrics metric(long lowest, long median, long highest) {
        Counts steady = metric.counts(median);
        return new AddedMetrics(
                List.of(metric.label()),
                steady,
                Collections.nCopies(measurements.size(), steady),
                Spread.of(List.of(metric.counts(lowest), metric.counts(highest))));
    }

    private long beyondTimers(String pool, Counts work) {
        if (periodic.contains(pool)) {
            // a task with a fixed rate catches up without sleeping
            return 0;
        }
        long sleptMicros = Math.max(0, work.extra(MetricType.WAIT_MICROS.key()));
        // a timer is taken to allocate at most a byte for each instruction
        long all = counterpart(metric).of(work);
        long effort = counterpart(metric) instanceof Metric ? all : work.instructions();
        long beyond =
                effort - TIMER_INSTRUCTIONS_PER_MICRO * Math.min(sleptMicros, effort / TIMER_INSTRUCTIONS_PER_MICRO);
        // operations are shared out like the instructions
        return effort <= 0 ? beyond : Math.round((double) all * beyond / effort);
    }

    /** Totals over the messages of the steady cost, in ascending order. */
    private List<Long> byJvm(ToLongBiFunction<String, Counts> amount) {
        List<Long> totals = new ArrayList<>();
        for (RunSet runs : measurements) {
            long lagging = inWholeRuns(runs, amount);
            // a single large run needs a second opinion
            boolean alone = runs.largest().size() == 1 && runs.lower().middle().isPresent();
            for (Run run : alone ? List.of(runs.lower(), runs.upper()) : runs.largest()) {
                totals.add(Math.max(lagging, inTheMiddle(run, amount)));
            }
        }
        return totals.stream().sorted().toList();
    }

    private long inTheMiddle(Run run, ToLongBiFunction<String, Counts> amount) {
        if (run.middle().isEmpty()) {
            return 0;
        }
        Middle middle = run.middle().get();
        long sum = middle.others().entrySet().stream()
                .mapToLong(pool -> amount.applyAsLong(pool.getKey(), pool.getValue()))
                .sum();
        return scaled(sum, middle.messages());
    }

    /** The least that each step to a larger run added, because a single step may be noise from startup. Never negative. */
    private long inWholeRuns(RunSet runs, ToLongBiFunction<String, Counts> amount) {
        long least = Long.MAX_VALUE;
        for (int i = 1; i < runs.runs().size(); i++) {
            Run smaller = runs.runs().get(i - 1);
            Run larger = runs.runs().get(i);
            long more = Collections.min(totals(runs.repeated(larger), amount))
                    - Collections.max(totals(runs.repeated(smaller), amount));
            least = Math.min(least, scaled(more, larger.n() - smaller.n()));
        }
        return least > Math.max(0, counted) / START_AND_END_DIVISOR ? least : 0;
    }

    private static List<Long> totals(List<Run> runs, ToLongBiFunction<String, Counts> amount) {
        return runs.stream()
                .map(run -> run.activity().totals().entrySet().stream()
                        .filter(thread -> !thread.getValue().included() && !ThreadFilter.isService(thread.getKey()))
                        .mapToLong(thread -> amount.applyAsLong(
                                ThreadFilter.pool(thread.getKey()),
                                thread.getValue().counts()))
                        .sum())
                .toList();
    }

    private long scaled(long total, long itsMessages) {
        return Math.round((double) total * messages / itsMessages);
    }
}
