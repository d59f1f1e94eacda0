package dev.postage.report.verdict;

import static dev.postage.report.runs.NoiseThresholds.MIN_CULPRIT_PERCENT;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.lines.LineGrowth;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ranks the source lines of a scenario that broke limits, by their share in the metrics of those limits. */
final class CulpritSearch {
    private static final int MAX_LINES = 5;

    private final Judged judged;
    private final List<MeasuredLine> lines;

    /** The metrics of the broken limits that are counted at a place in the code. */
    private final List<MetricId> broken;

    CulpritSearch(Judged judged, List<MetricId> broken) {
        this.judged = judged;
        this.lines = judged.cost().lines().lines();
        this.broken =
                broken.stream().filter(metric -> !metric.type().isRetained()).toList();
    }

    Culprits culprits() {
        return ScenarioOnPlatform.of(judged)
                .map(ScenarioOnPlatform::baseline)
                .or(judged::comparable)
                .filter(before -> !before.lines().isEmpty())
                .filter(before -> before.figures().metrics().containsAll(broken))
                .map(before -> broken.isEmpty() && judged.cost().serviceRow().isPresent()
                        ? withNewActions(before)
                        : grown(before))
                .filter(grown -> !grown.lines().isEmpty() || grown.incomplete())
                .orElseGet(
                        () -> new Culprits(broken.isEmpty() ? allocatingRetainedTypes() : costliest(), false, false));
    }

    /** A baseline has no lines of the cold start, so these are the most expensive ones. Shares are of all lines, without the JVM's start. */
    Culprits inColdStart() {
        List<MeasuredLine> cold = judged.cost().lines().cold();
        Counts total = cold.stream().map(line -> line.recorded().total()).reduce(Counts.ZERO, Counts::plus);
        ToDoubleFunction<Counts> share = shareOf(total, broken);
        Stream<LineCost> ranked = cold.stream()
                .map(line -> line.cost(share))
                .sorted(Comparator.comparingDouble(line -> -share.applyAsDouble(line.counts())));
        return new Culprits(first(ranked, share), false, false, true);
    }

    private Culprits grown(Recorded before) {
        List<MetricId> shared = judged.cost().figures().metricsSharedWith(before.figures()).stream()
                .filter(metric -> !metric.type().isTime() || before.hasTimeByMethod())
                .toList();
        List<MetricId> comparable = broken.stream().filter(shared::contains).toList();
        // a line that starts to keep its objects also does more
        List<MetricId> ranked = comparable.isEmpty() ? List.of(Metric.INSTRUCTIONS, Metric.BLOCKS) : comparable;
        Counts growth = judged.cost().figures().steady().minus(before.figures().steady());
        ToDoubleFunction<Counts> share = shareOf(growth, ranked);
        List<LineCost> all = LineGrowth.between(before.lines(), lines, share);
        double explained = all.stream()
                .mapToDouble(line -> share.applyAsDouble(line.counts()))
                .sum();
        List<String> labels = shared.stream().map(MetricId::label).toList();
        return new Culprits(
                first(all.stream(), share).stream()
                        .map(line -> line.retaining(labels))
                        .toList(),
                true,
                !comparable.isEmpty() && 2 * explained < share.applyAsDouble(growth));
    }

    /** Keeping an object takes far less work than a service's other lines vary by, so only new calls and allocations are suspects. */
    private Culprits withNewActions(Recorded before) {
        return new Culprits(
                LineGrowth.withNewActions(before.lines(), lines).stream()
                        .limit(MAX_LINES)
                        .toList(),
                true,
                false);
    }

    /** Without lines in the baseline, those of the methods that grew are the best guess. */
    private List<LineCost> costliest() {
        ToDoubleFunction<Counts> share = shareOf(judged.cost().figures().steady(), broken);
        List<String> grown = judged.grownOwn().stream()
                .map(growth ->
                        growth.method().className() + "#" + growth.method().name())
                .toList();
        Comparator<LineCost> grownFirst = Comparator.comparing(
                line -> !grown.contains(SourceNames.stable(line.className()) + "#" + line.method()));
        return first(
                lines.stream()
                        .map(line -> line.cost(share))
                        .sorted(grownFirst.thenComparingDouble(line -> -share.applyAsDouble(line.counts()))),
                share);
    }

    /** If a leak adds no work, as when a removal is lost, its objects still come from somewhere. */
    private List<LineCost> allocatingRetainedTypes() {
        Set<String> allocations =
                Items.of(judged.cost().figures().steady(), MetricType.RETAINED_BYTES.key()).entrySet().stream()
                        .filter(type -> type.getValue() > 0 && !type.getKey().endsWith(RetainedMemory.LEVELS_OFF))
                        .map(type -> Actions.allocation(type.getKey()))
                        .collect(Collectors.toSet());
        return lines.stream()
                .filter(line -> line.recorded().actions().keySet().stream().anyMatch(allocations::contains))
                .map(line -> line.cost(Counts::bytes))
                .sorted(Comparator.comparingLong(line -> -line.counts().bytes()))
                .limit(MAX_LINES)
                .toList();
    }

    private static List<LineCost> first(Stream<LineCost> ranked, ToDoubleFunction<Counts> share) {
        return ranked.filter(line -> 100 * share.applyAsDouble(line.counts()) >= MIN_CULPRIT_PERCENT)
                .limit(MAX_LINES)
                .toList();
    }

    /** The sum of a part's shares in those of the metrics whose total is above zero. */
    private static ToDoubleFunction<Counts> shareOf(Counts total, List<MetricId> metrics) {
        return part -> metrics.stream()
                .filter(metric -> metric.of(total) > 0)
                .mapToDouble(metric -> (double) metric.of(part) / metric.of(total))
                .sum();
    }
}
