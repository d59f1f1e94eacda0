package dev.postage.report.measure;

import dev.postage.agent.counts.PeakMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Peak;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.size.SizeSample;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.report.runs.SteadyMessages.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Measures peak memory, in one more JVM for each size. That watches the first steady message, and one of each
 * {@linkplain #samples sort}. If another one allocates more, a second JVM watches that, because collecting rows takes
 * only a little more than streaming them.
 *
 * @param runs has files of its own
 * @param counted the runs at the largest size
 */
record PeakMeasurement(NotifyingRunner runs, RunSet counted) {
    /** The agent finds live objects by their order in the heap. Thread-local buffers and gaps would disturb that. */
    private static final List<String> ORDERED_HEAP = List.of(
            "-XX:-UseTLAB",
            "-XX:MarkSweepDeadRatio=0",
            // so would a message that does not fit the old generation, which therefore grows to its limit
            "-XX:MinHeapFreeRatio=99",
            "-XX:MaxHeapFreeRatio=100");

    private static final String OTHER_COLLECTOR = "Only the serial collector keeps objects in their order. Remove the"
            + " program's option for the garbage collector, such as -XX:+UseG1GC.";

    /** Watching a message takes up to a second or two. */
    private static final int SAMPLES_PER_JVM = 12;

    private static final int MAX_JVMS = 4;

    /** Messages whose costs differ by less than this factor may be of the same sort. */
    private static final double SORT_FACTOR = 1.5;

    /** What the JVM allocates once for a method that has become hot can make a message look larger by up to this. */
    private static final int NOISE_BYTES = 1_024;

    private static final int MAX_LINES = 5;

    /** A line is left out if it has less than 2 %. */
    private static final int MINOR_DIVISOR = 50;

    static boolean isAskedFor(ScenarioPlan plan) {
        return plan.rules().metrics().contains(Peak.METRIC.label());
    }

    /** Returns what adds the sizes and the peak memory to a cost. */
    UnaryOperator<Cost> with(SizeCosts sizes) throws LaunchException, InterruptedException {
        if (!counted.fingerprint().flags().contains("-XX:+UseSerialGC")) {
            return cost -> cost.withSizes(sizes).withPeak(Peak.failed(OTHER_COLLECTOR));
        }
        Optional<SteadyMessages> messages = MessageCosts.of(List.of(counted), /* repeatable= */ true);
        SortedMap<Long, Peak> bySize = new TreeMap<>();
        long operations = counted.fingerprint().operationsPerDelivery();
        for (SizeSample sample : sizes.samples()) {
            long bytes = sample.total().bytes() / sample.messages() * operations;
            bySize.put(
                    sample.size(),
                    measure(
                            runs.plan().atSize(sample.size()),
                            bytes,
                            sample.size() == runs.plan().sizes().largest() ? messages : Optional.empty()));
        }
        if (bySize.isEmpty()) {
            bySize.put(0L, measure(runs.plan(), counted.steady().total().bytes() / counted.messages(), messages));
        }
        Optional<Peak> failed = bySize.values().stream()
                .filter(peak -> peak.problem().isPresent())
                .findFirst();
        SizeCosts all = failed.isPresent() ? sizes : sizes.withPeaks(bySize);
        return cost -> cost.withSizes(all).withPeak(failed.orElse(bySize.get(bySize.lastKey())));
    }

    /** @param meanBytes what a steady message allocates */
    private Peak measure(ScenarioPlan plan, long meanBytes, Optional<SteadyMessages> steady)
            throws LaunchException, InterruptedException {
        NotifyingRunner ordered = runs.of(plan.withOptions(ORDERED_HEAP));
        List<String> own = LineMeasurement.ownCode(counted);
        long messages = counted.upper().n();
        PeakMemory.Message start = new PeakMemory.Message(messages / 2 + 1, meanBytes);
        List<Integer> open =
                new ArrayList<>(steady.map(PeakMeasurement::samples).orElse(List.of()));
        PeakMemory peak = ordered.runForPeak(messages, start, next(open, steady), own);
        for (int jvms = 1; peak.problem().isEmpty(); jvms++) {
            // what allocates no more than the peak cannot exceed it
            long known = peak.bytes();
            open.removeIf(message -> bytesOf(steady.orElseThrow(), message) <= known);
            if (open.isEmpty() && (jvms > 1 || !hasLarger(peak))) {
                break;
            }
            if (jvms == MAX_JVMS) {
                return Peak.failed(
                        "The messages are of too many sorts to watch each. Split them over several scenarios.");
            }
            PeakMemory further =
                    ordered.runForPeak(messages, hasLarger(peak) ? peak.largest() : start, next(open, steady), own);
            peak = further.problem().isEmpty() ? peak.max(further) : further;
        }
        return of(peak, meanBytes);
    }

    /**
     * The index of the message that allocates most for each sort but that of the first message, the largest first. A
     * sort has one kind, and about the same instructions, objects and bytes.
     */
    static List<Integer> samples(SteadyMessages steady) {
        Map<List<Object>, Integer> bySort = new LinkedHashMap<>();
        for (int message = 1; message < steady.size(); message++) {
            bySort.merge(
                    sortOf(steady, message),
                    message,
                    (one, other) -> bytesOf(steady, other) > bytesOf(steady, one) ? other : one);
        }
        bySort.remove(sortOf(steady, 0));
        return bySort.values().stream()
                .sorted(Comparator.comparingLong(message -> -bytesOf(steady, message)))
                .toList();
    }

    private static List<Object> sortOf(SteadyMessages steady, int message) {
        List<Object> sort = new ArrayList<>(List.of(steady.kind(message)));
        for (MetricId metric : MetricId.standard()) {
            sort.add((int) (Math.log1p((double) steady.highest().of(metric.label(), message)) / Math.log(SORT_FACTOR)));
        }
        return sort;
    }

    private static long bytesOf(SteadyMessages steady, int message) {
        return steady.highest().of(Metric.BYTES.label(), message);
    }

    /** Takes the samples for one JVM from the open ones. */
    private static Selection next(List<Integer> open, Optional<SteadyMessages> steady) {
        List<Integer> first = open.subList(0, Math.min(SAMPLES_PER_JVM, open.size()));
        Selection selection = steady.map(all -> all.select(first)).orElse(Selection.NONE);
        first.clear();
        return selection;
    }

    static boolean hasLarger(PeakMemory watched) {
        return watched.largest().bytes() > watched.allocated() + NOISE_BYTES;
    }

    /** The result, unless the agent has watched something that is too small to be a message. */
    static Peak of(PeakMemory watched, long meanBytes) {
        if (!watched.problem().isEmpty()) {
            return Peak.failed(watched.problem());
        }
        if (watched.allocated() < meanBytes / 2) {
            return Peak.failed(PeakMemory.NO_MESSAGE);
        }
        // with a larger error, what was seen alive may be the smaller part of the peak
        List<LineCost> lines = watched.error() > watched.bytes() ? List.of() : lines(watched);
        return new Peak(watched.bytes(), watched.error(), lines, Optional.empty());
    }

    /** The estimates are scaled so that they add up to the peak. */
    private static List<LineCost> lines(PeakMemory peak) {
        long sum = peak.lines().stream().mapToLong(PeakMemory.Line::bytes).sum();
        return peak.lines().stream()
                .filter(line -> !line.className().isEmpty() && line.bytes() >= sum / MINOR_DIVISOR)
                .map(line -> LineCost.at(
                                line.className(), LineCollector.sourceName(line.method()), line.file(), line.number())
                        .with("", Peak.METRIC.counts(Math.round((double) line.bytes() / sum * peak.bytes()))))
                .sorted(Comparator.comparingLong((LineCost line) -> -Peak.METRIC.of(line.counts()))
                        .thenComparing(LineCost::position))
                .limit(MAX_LINES)
                .toList();
    }
}
