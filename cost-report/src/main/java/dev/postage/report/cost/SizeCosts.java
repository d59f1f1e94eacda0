package dev.postage.report.cost;

import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.cost.size.SizeSample;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The steady cost at several sizes of a message.
 *
 * @param samples by ascending size; empty for a scenario without sizes
 * @param scaling what the samples show; empty if there are none
 * @param predicted the size at which the user wants the cost predicted
 */
public record SizeCosts(List<SizeSample> samples, Optional<Scaling> scaling, OptionalLong predicted) {
    /** The value for a scenario without sizes. */
    public static final SizeCosts NONE = new SizeCosts(List.of(), Optional.empty(), OptionalLong.empty());

    public SizeCosts {
        samples = List.copyOf(samples);
    }

    /**
     * Classifies the metrics that belong to methods and were counted at every size.
     *
     * @param bySize at least {@link Scaling#MIN_SIZES} costs
     */
    public static SizeCosts of(SortedMap<Long, Cost> bySize, OptionalLong predicted) {
        List<SizeSample> samples = new ArrayList<>();
        bySize.forEach((size, cost) -> samples.add(
                new SizeSample(size, cost.figures().messages(), cost.figures().steady(), cost.methods(), List.of())));
        List<String> metrics = bySize.get(bySize.lastKey()).metrics().stream()
                .filter(metric -> metric.type().belongsToMethods())
                .filter(metric ->
                        bySize.values().stream().allMatch(cost -> cost.metrics().contains(metric)))
                .map(MetricId::label)
                .toList();
        return new SizeCosts(samples, Optional.of(Scaling.of(samples, metrics)), predicted);
    }

    /**
     * A copy with a curve of the peak memory. It is flat if the errors allow that.
     *
     * @param bySize one for each sample
     */
    public SizeCosts withPeaks(SortedMap<Long, Peak> bySize) {
        if (samples.isEmpty()) {
            return this;
        }
        Peak atLargest = bySize.get(bySize.lastKey());
        boolean flat = bySize.values().stream().allMatch(atLargest::mayEqual);
        List<SizeSample> all = new ArrayList<>();
        for (SizeSample sample : samples) {
            Counts peak = (flat ? atLargest : bySize.get(sample.size())).over(sample.messages());
            all.add(new SizeSample(
                    sample.size(), sample.messages(), sample.total().plus(peak), sample.methods(), sample.lines()));
        }
        List<String> metrics = Stream.concat(curves().map(Curve::metric), Stream.of(Peak.METRIC.label()))
                .toList();
        return new SizeCosts(all, Optional.of(Scaling.of(all, metrics)), predicted);
    }

    /** Whether any metric grows faster than the size. */
    public boolean isSuperlinear() {
        return curves().anyMatch(
                        curve -> curve.complexity().orElse(curve.atLeast()).isWorseThan(Complexity.LINEAR));
    }

    /** A copy whose curves name their source lines. */
    SizeCosts withLines(LineCosts lines) {
        if (samples.isEmpty()) {
            return this;
        }
        Map<Long, List<MeasuredLine>> bySize = new HashMap<>(lines.smallerSizes());
        bySize.put(samples.getLast().size(), lines.lines());
        List<SizeSample> explained = samples.stream()
                .map(sample -> sample.withLines(bySize.getOrDefault(sample.size(), List.of())))
                .toList();
        return new SizeCosts(
                explained,
                Optional.of(Scaling.of(explained, curves().map(Curve::metric).toList())),
                predicted);
    }

    private Stream<Curve> curves() {
        return scaling.stream().flatMap(found -> found.curves().stream());
    }
}
