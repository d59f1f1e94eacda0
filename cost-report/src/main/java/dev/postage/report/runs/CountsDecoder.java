package dev.postage.report.runs;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.report.runs.time.InstructionWork;
import dev.postage.report.runs.time.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts the records of one counts file, which refer to extra metrics by index, into {@link Counts}. Immutable. */
public final class CountsDecoder {
    private static final String WORK = "work.";

    private final List<CountedMetric> metrics;
    private final List<String> labels;

    /** By index, whether a metric's counts are used: not if it has a problem, or repeats another in a second spelling. */
    private final boolean[] used;

    /** By index, the key under which a metric is kept in {@link Counts#extra()}. */
    private final List<String> keys;

    /** A decoder for the records of this file, which leaves out the inputs to the estimate of time. */
    public CountsDecoder(RawCounts file) {
        this(file, false);
    }

    /** @param withWork whether the counts include the work that {@link TimeEstimate} prices */
    CountsDecoder(RawCounts file, boolean withWork) {
        this(file, withWork, false);
    }

    /** @param withEntries whether they include the {@link MethodEntries} */
    CountsDecoder(RawCounts file, boolean withWork, boolean withEntries) {
        this.metrics = file.metrics();
        this.labels = metrics.stream()
                .map(metric -> MetricLabels.canonical(metric.label()))
                .toList();
        this.keys = labels.stream()
                .map(label -> isWork(label) ? Items.key(TimeEstimate.WORK, label.substring(WORK.length())) : label)
                .toList();
        this.used = new boolean[labels.size()];
        for (int i = 0; i < used.length; i++) {
            used[i] = labels.indexOf(labels.get(i)) == i
                    && !isUncountedBuiltIn(metrics.get(i))
                    && (isCount(labels.get(i))
                            || (withWork && isWork(labels.get(i)))
                            || (withEntries && MethodEntries.isLabel(labels.get(i))));
        }
    }

    /** Whether a label in a counts file is that of a counted metric. Others feed the estimate of time, {@link Peers} or {@link OwnCalls}. */
    public static boolean isCount(String label) {
        return !isWork(label)
                && !Peers.includes(label)
                && !label.equals(ServiceCounts.OWN_CALLS)
                && !MethodEntries.isLabel(label);
    }

    private static boolean isWork(String label) {
        return label.startsWith(WORK);
    }

    /** Why the counts are too incomplete for an estimate of time; empty if they are not. */
    Optional<String> obstacleToTime() {
        return metrics.stream()
                .filter(CountsDecoder::isUncountedBuiltIn)
                .filter(metric -> isWork(metric.label()) || isPriced(metric.label()))
                .map(CountedMetric::problem)
                .findFirst();
    }

    private static boolean isPriced(String label) {
        return label.equals("native.calls")
                || Stream.of(Work.values()).anyMatch(work -> work.metrics().contains(label));
    }

    /** What one method cost by itself. */
    public Counts of(MethodCounts method) {
        return new Counts(method.instructions(), method.blocks(), method.bytes(), labelled(method.extra()));
    }

    /** What a test or listener cost, with its {@link Items}. */
    public Counts of(PointCounts.Cost cost) {
        return new Counts(cost.instructions(), cost.blocks(), cost.bytes(), labelled(cost.extra()))
                .plus(items(cost.items()));
    }

    /** The totals of one thread. The file has extra metrics only by method, so they are added up here. */
    public Counts of(ThreadCounts thread) {
        List<MetricCount> extra = new ArrayList<>();
        if (!metrics.isEmpty()) {
            thread.methods().forEach(method -> extra.addAll(method.extra()));
        }
        return TimeEstimate.withoutWork(
                new Counts(thread.instructions(), thread.blocks(), thread.bytes(), labelled(extra)));
    }

    /** The {@link Items} of one thread; zero in every metric itself. */
    Counts items(ThreadCounts thread) {
        return items(thread.items());
    }

    private Counts items(List<ItemCount> counts) {
        SortedMap<String, Long> items = new TreeMap<>();
        for (ItemCount count : counts) {
            if (used[count.metric()]) {
                String label = labels.get(count.metric());
                String key = isWork(label)
                        ? Items.key(TimeEstimate.WORK, TimeEstimate.UNPRICED + count.item())
                        : Items.key(label, count.item());
                // thousands of tests have the same items
                items.merge(key.intern(), scaled(count.metric(), count.value()), Math::addExact);
            }
        }
        return new Counts(0, 0, 0, items);
    }

    /** The key of a method that the file names. */
    public static MethodKey key(MethodName method) {
        return MethodKey.normalised(method.className(), method.name(), method.descriptor());
    }

    /** The classes that the file lists as failed or excluded. */
    public static List<Coverage.Uncounted> uncounted(List<dev.postage.agent.counts.Coverage.Uncounted> classes) {
        return classes.stream()
                .map(each -> new Coverage.Uncounted(each.className(), each.reason()))
                .toList();
    }

    /**
     * The labels of the extra metrics that were counted.
     *
     * @throws RunException if the agent could not count a requested one, because its zeros would then mean nothing
     */
    List<String> labels() throws RunException {
        SortedMap<String, String> problems = new TreeMap<>();
        metrics.stream()
                .filter(metric -> !metric.problem().isEmpty() && !isUncountedBuiltIn(metric))
                .forEach(metric -> problems.putIfAbsent(metric.label(), metric.problem()));
        if (!problems.isEmpty()) {
            throw new RunException(RunException.Reason.UNCOUNTED_METRIC, cannotCount(problems));
        }
        return IntStream.range(0, used.length)
                .filter(i -> used[i] && !isWork(labels.get(i)))
                .mapToObj(labels::get)
                .toList();
    }

    /** Why the agent could not count built-in metrics, by label. They are absent from all counts. */
    public SortedMap<String, String> uncountedMetrics() {
        SortedMap<String, String> reasons = new TreeMap<>();
        metrics.stream()
                .filter(metric -> isUncountedBuiltIn(metric) && isCount(metric.label()))
                .forEach(metric -> reasons.put(metric.label(), metric.problem()));
        return reasons;
    }

    private static boolean isUncountedBuiltIn(CountedMetric metric) {
        return !metric.problem().isEmpty() && !MetricLabels.isRequested(metric.label());
    }

    /**
     * The error message for metrics that the agent could not count.
     *
     * @param problems the agent's explanations, by label; at least one
     */
    public static String cannotCount(SortedMap<String, String> problems) {
        return problems.entrySet().stream()
                .map(problem -> problem.getKey() + ": " + problem.getValue())
                .collect(Collectors.joining(" Also cannot count ", "cannot count ", ""));
    }

    private SortedMap<String, Long> labelled(List<MetricCount> extra) {
        if (extra.isEmpty()) {
            return Collections.emptySortedMap();
        }
        TreeMap<String, Long> labelled = new TreeMap<>();
        for (MetricCount count : extra) {
            if (used[count.metric()]) {
                labelled.merge(keys.get(count.metric()), scaled(count.metric(), count.value()), Math::addExact);
            }
        }
        return Collections.unmodifiableSortedMap(labelled);
    }

    private long scaled(int metric, long value) {
        return isWork(labels.get(metric)) ? Math.multiplyExact(value, InstructionWork.WHOLE) : value;
    }

    /** A counts file has the kind of uncounted code only in these phrases, which are therefore part of its format. */
    static Optional<Coverage.Kind> kindOf(String reason) {

        if (reason.startsWith("excluded by option")) {
            return Optional.of(Coverage.Kind.BY_OPTION);
        }
        return reason.endsWith(UncountedCode.TRACED) ? Optional.of(Coverage.Kind.TRACED) : Optional.empty();
    }
}
