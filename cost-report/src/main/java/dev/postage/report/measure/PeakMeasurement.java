package dev.postage.report.measure;

import dev.postage.agent.counts.PeakMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Peak;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.size.SizeSample;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.RunSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Measures peak memory, in one more JVM for each size. That watches the first steady message. If another one allocates
 * more, a second JVM watches that, because collecting rows takes only a little more than streaming them.
 *
 * @param runs has files of its own
 * @param counted the runs at the largest size
 */
record PeakMeasurement(NotifyingRunner runs, RunSet counted) {
    /** The agent finds live objects by their order in the heap. Thread-local buffers and gaps would disturb that. */
    private static final List<String> ORDERED_HEAP = List.of("-XX:-UseTLAB", "-XX:MarkSweepDeadRatio=0");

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
        SortedMap<Long, Peak> bySize = new TreeMap<>();
        long operations = counted.fingerprint().operationsPerDelivery();
        for (SizeSample sample : sizes.samples()) {
            long bytes = sample.total().bytes() / sample.messages() * operations;
            bySize.put(sample.size(), measure(runs.plan().atSize(sample.size()), bytes));
        }
        if (bySize.isEmpty()) {
            bySize.put(0L, measure(runs.plan(), counted.steady().total().bytes() / counted.messages()));
        }
        Optional<Peak> failed = bySize.values().stream()
                .filter(peak -> peak.problem().isPresent())
                .findFirst();
        SizeCosts all = failed.isPresent() ? sizes : sizes.withPeaks(bySize);
        return cost -> cost.withSizes(all).withPeak(failed.orElse(bySize.get(bySize.lastKey())));
    }

    /** @param meanBytes what a steady message allocates */
    private Peak measure(ScenarioPlan plan, long meanBytes) throws LaunchException, InterruptedException {
        NotifyingRunner ordered = runs.of(plan.withOptions(ORDERED_HEAP));
        List<String> own = LineMeasurement.ownCode(counted);
        long messages = counted.upper().n();
        PeakMemory first = ordered.runForPeak(messages, new PeakMemory.Message(messages / 2 + 1, meanBytes), own);
        return of(first, hasLarger(first) ? ordered.runForPeak(messages, first.largest(), own) : first, meanBytes);
    }

    static boolean hasLarger(PeakMemory watched) {
        return watched.largest().bytes() > watched.allocated() + NOISE_BYTES;
    }

    /** The higher of two results, unless the agent has watched something that is too small to be a message. */
    static Peak of(PeakMemory first, PeakMemory second, long meanBytes) {
        if (!second.problem().isEmpty()) {
            return Peak.failed(second.problem());
        }
        if (Math.max(first.allocated(), second.allocated()) < meanBytes / 2) {
            return Peak.failed(PeakMemory.NO_MESSAGE);
        }
        PeakMemory higher = second.bytes() > first.bytes() ? second : first;
        long bound = Math.max(first.bytes() + first.error(), second.bytes() + second.error());
        long error = bound - higher.bytes();
        // with a larger error, what was seen alive may be the smaller part of the peak
        List<LineCost> lines = error > higher.bytes() ? List.of() : lines(higher);
        return new Peak(higher.bytes(), error, lines, Optional.empty());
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
