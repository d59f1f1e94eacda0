package dev.postage.report.verdict;

import static dev.postage.report.runs.NoiseThresholds.MIN_CULPRIT_PERCENT;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.lines.CallGrowth;
import dev.postage.report.cost.lines.CallTrees;
import dev.postage.report.cost.lines.LineGrowth;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ranks the source lines of a scenario that broke limits, by their share in the metrics of those limits. */
final class CulpritSearch {
    private static final int MAX_LINES = 5;

    /** This many lines go to the worst metric, before each other metric gets one. */
    private static final int LEADING_LINES = 2;

    /** A line costs "as much as" a growth if they differ by less than a fifth. */
    private static final int SIMILAR_DIVISOR = 5;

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
        return inCallTrees(false).orElseGet(() -> lines.isEmpty() ? Culprits.NONE : inLines());
    }

    Culprits inColdStart() {
        return inCallTrees(true)
                .orElseGet(() -> judged.cost().lines().cold().isEmpty() ? Culprits.NONE : inColdLines());
    }

    /** Empty unless both versions were measured by call path, and a line has grown. */
    private Optional<Culprits> inCallTrees(boolean cold) {
        if (judged.comparable().isEmpty()) {
            return Optional.empty();
        }
        Function<Figures, Counts> phase = cold ? Figures::cold : Figures::steady;
        Counts before = phase.apply(judged.comparable().get().figures());
        Counts now = phase.apply(judged.cost().figures());
        Optional<CallGrowth> growth = judged.cost().lines().calls().growth(cold ? CallTrees::cold : CallTrees::steady);
        return growth.map(calls -> parted(calls, before, now, cold))
                .filter(found -> !found.lines().isEmpty());
    }

    private Culprits parted(CallGrowth calls, Counts before, Counts now, boolean cold) {
        Counts growth = now.minus(before);
        MetricId time = MetricId.time();
        // an exception or a system call takes long with few instructions
        boolean followsTime = time.of(before) > 0
                && (double) time.of(growth) * before.instructions() > (double) growth.instructions() * time.of(before);
        List<MetricId> metrics = broken.isEmpty() ? List.of(Metric.BYTES, Metric.INSTRUCTIONS) : broken;
        List<LineCost> all = calls.lines();
        Map<LineCost, MetricId> chosen = new LinkedHashMap<>();
        BiConsumer<MetricId, Integer> choose = (metric, most) -> first(
                        all.stream()
                                .sorted(Comparator.comparingLong(line -> -metric.of(line.counts())))
                                .limit(most),
                        shareOf(growth, List.of(metric)))
                .forEach(line -> chosen.putIfAbsent(line, metric));
        choose.accept(metrics.getFirst(), LEADING_LINES);
        metrics.forEach(metric -> choose.accept(metric, 1));
        choose.accept(metrics.getFirst(), MAX_LINES);
        List<LineCost> named = chosen.keySet().stream()
                .limit(MAX_LINES)
                .map(line -> calls.explained(
                        line,
                        (followsTime && chosen.get(line) instanceof Metric && time.of(line.counts()) > 0
                                        ? time
                                        : chosen.get(line))::of))
                .toList();
        return new Culprits(named, true, missesMost(all, growth, broken), cold);
    }

    private static boolean missesMost(List<LineCost> lines, Counts growth, List<MetricId> metrics) {
        ToDoubleFunction<Counts> share = shareOf(growth, metrics);
        return 2 * lines.stream().map(LineCost::counts).mapToDouble(share).sum() < share.applyAsDouble(growth);
    }

    private Culprits inLines() {
        Optional<Recorded> baseline =
                ScenarioOnPlatform.of(judged).map(ScenarioOnPlatform::baseline).or(judged::comparable);
        // the messages above a fixed limit may always have been there
        int blamed = MessageLimits.blamed(judged).size();
        boolean fixed = blamed > 0
                && judged.checks().stream()
                        .filter(LimitCheck::fails)
                        .allMatch(check -> !check.limit().needsBaseline());
        if (baseline.isPresent() && hasComparableLines(baseline.get()) && !fixed) {
            boolean leakInService =
                    broken.isEmpty() && judged.cost().serviceRow().isPresent();
            Culprits grown = leakInService ? withNewActions(baseline.get()) : grown(baseline.get());
            if (!grown.lines().isEmpty() || grown.incomplete()) {
                return grown;
            }
        }
        List<MeasuredLine> ofSome = judged.cost().lines().steady().ofSome();
        if (blamed > 0 && !ofSome.isEmpty()) {
            long messages = judged.cost().figures().messages();
            return inSomeMessages(
                    ofSome.stream()
                            .map(line -> GrownLines.scaled(
                                    line.cost(broken.getFirst()::of),
                                    value -> Math.round((double) value * messages / blamed)))
                            .toList(),
                    false);
        }
        return new Culprits(broken.isEmpty() ? allocatingRetainedTypes() : costliest(), false, false);
    }

    private boolean hasComparableLines(Recorded baseline) {
        return !baseline.breakdown().lines().isEmpty()
                && baseline.figures().metrics().containsAll(broken);
    }

    /**
     * A baseline has only the totals of the cold start. A line that costs as much as their growth is probably new, and precedes the most
     * expensive ones. Shares are of all lines, without the JVM's start.
     */
    private Culprits inColdLines() {
        List<MeasuredLine> cold = judged.cost().lines().cold();
        Counts total = cold.stream().map(line -> line.recorded().total()).reduce(Counts.ZERO, Counts::plus);
        ToDoubleFunction<Counts> share = shareOf(total, broken);
        Stream<LineCost> ranked = cold.stream()
                .filter(line -> !isUnchanged(line))
                .map(line -> line.cost(share))
                .sorted(Comparator.comparing((LineCost line) -> !matchesColdGrowth(line))
                        .thenComparingDouble(line -> -share.applyAsDouble(line.counts())));
        return new Culprits(first(ranked, share), false, false, true);
    }

    /** Whether the baseline has the same line and the same libraries, so that nothing suggests that it has grown. */
    private boolean isUnchanged(MeasuredLine line) {
        RecordedLine now = line.recorded();
        Fingerprint conditions = judged.cost().runs().fingerprint();
        return judged.comparable().stream()
                .filter(before -> Libraries.versions(before.fingerprint()).equals(Libraries.versions(conditions)))
                // a line that costs more than the whole start did has certainly grown
                .filter(before -> broken.getFirst().of(now.total())
                        <= broken.getFirst().of(before.figures().cold()))
                .flatMap(before -> before.breakdown().lines().stream())
                .anyMatch(
                        old -> old.method().equals(now.method()) && old.digest().equals(now.digest()));
    }

    private boolean matchesColdGrowth(LineCost line) {
        MetricId metric = broken.getFirst();
        return judged.comparable()
                .map(before -> metric.of(
                        judged.cost().figures().cold().minus(before.figures().cold())))
                .filter(growth -> Math.abs(metric.of(line.counts()) - growth) < growth / SIMILAR_DIVISOR)
                .isPresent();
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
        int blamed = MessageLimits.blamed(judged).size();
        if (blamed > 0) {
            List<LineCost> inAll = GrownLines.since(before, judged.cost(), ranked.getFirst()::of);
            return inSomeMessages(GrownLines.inSomeMessages(inAll, judged.cost(), ranked.getFirst(), blamed), true);
        }
        List<LineCost> all = GrownLines.since(before, judged.cost(), share);

        List<String> labels = shared.stream().map(MetricId::label).toList();
        List<LineCost> named = first(all.stream(), share).stream()
                .map(line -> line.retaining(labels))
                .toList();
        return new Culprits(named, true, missesMost(all, growth, comparable));
    }

    /** The amounts are those of one of the messages that have broken the limit. */
    private Culprits inSomeMessages(List<LineCost> all, boolean compared) {
        List<LineCost> ranked = all.stream()
                .sorted(Comparator.comparingLong(line -> -broken.getFirst().of(line.counts())))
                .toList();
        Counts total = ranked.stream().map(LineCost::counts).reduce(Counts.ZERO, Counts::plus);
        List<String> labels = broken.stream().map(MetricId::label).toList();
        List<LineCost> named = first(ranked.stream(), shareOf(total, broken.subList(0, 1)));
        return new Culprits(named.stream().map(line -> line.retaining(labels)).toList(), compared, false);
    }

    /** Keeping an object takes far less work than a service's other lines vary by, so only new calls and allocations are suspects. */
    private Culprits withNewActions(Recorded before) {
        List<LineCost> suspects = LineGrowth.withNewActions(before.breakdown().lines(), lines);
        return new Culprits(suspects.stream().limit(MAX_LINES).toList(), true, false);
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
