package dev.postage.report.baseline;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.Tally;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.UncountedReach;
import dev.postage.report.runs.time.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/**
 * One entry of a baseline: the saved cost of a scenario or test. The program's own methods and types are added up by their
 * {@linkplain SourceNames stable names}, so that moving code within a file changes nothing.
 *
 * @param figures the steady, cold and whole-run totals, and which metrics were measured
 * @param spread the lowest and highest steady cost of the JVMs that measured it
 * @param scaling how the cost grows with the size of a message; empty without sizes. Files keep no methods or lines of a curve
 * @param defaultLimits the limits on growth that apply unless the user sets others; at most one for each metric
 */
public record Recorded(
        Figures figures,
        Spread spread,
        Optional<Scaling> scaling,
        RecordedBreakdown breakdown,
        RecordedScope scope,
        List<DefaultLimit> defaultLimits) {

    public Recorded {
        breakdown = breakdown.withStableNames(OwnCode.of(scope.metadata().fingerprint()));
        defaultLimits = defaultLimits.stream().sorted(DefaultLimit.ORDER).toList();
    }

    /** The entry for a new measurement, with today's default limits. */
    public static Recorded of(Cost cost) {
        return EntryFactory.of(cost);
    }

    public RunMetadata metadata() {
        return scope.metadata();
    }

    /** The conditions that the numbers depend on. */
    public Fingerprint fingerprint() {
        return metadata().fingerprint();
    }

    /** Whether another release of Postage saved it than the one that made this measurement. */
    public boolean isFromOtherRelease(Fingerprint now) {
        return metadata().markers().converted() || !fingerprint().agentVersion().equals(now.agentVersion());
    }

    /** As in {@link RecordedBreakdown}. */
    public SortedMap<MethodKey, Counts> methods() {
        return breakdown.methods();
    }

    /** As in {@link RecordedBreakdown}. */
    public SortedMap<String, Allocation> types() {
        return breakdown.types();
    }

    /** Whether the scenario was declared to vary and measured several times, so that its spread is known. */
    public boolean declaredToVary() {
        return metadata().markers().declaredToVary();
    }

    /** The built-in metrics that this entry measured and limits by default, and that are not among the given ones. */
    public List<MetricId> limitedBeyond(List<MetricId> measured) {
        return defaultLimits.stream()
                .map(DefaultLimit::metric)
                .filter(metric ->
                        metric.type().isBuiltIn() && figures.metrics().contains(metric) && !measured.contains(metric))
                .toList();
    }

    /** Whether the methods have an estimate of time that can be compared with a new one. */
    public boolean hasTimeByMethod() {
        return figures.metrics().contains(MetricId.time()) && TimeEstimate.hasSamePrices(breakdown.prices());
    }

    /** The lowest value that any JVM measured. */
    public Amount lowest(Measure measure) {
        return spread.lowest(measure, figures);
    }

    /** The highest value that any JVM measured. */
    public Amount highest(Measure measure) {
        return spread.highest(measure, figures);
    }

    /**
     * The direction in which a steady measure moved from this entry to a later one: -1 for down, 1 for up, and 0 if the
     * two differ by no more than the wider of their spreads. A built-in metric that may be noisy must also move by a
     * share of its default limit, and the estimate of time by {@value NoiseThresholds#CLEAR_TIME_PERCENT} %.
     */
    public int movedTo(Recorded later, Measure measure) {
        return Noise.direction(this, later, measure);
    }

    /** The highest value to expect of unchanged code. That is the highest measured, except for the timeouts of idle threads. */
    public Amount highestExpected(Measure measure) {
        return Noise.highestExpected(this, measure);
    }

    /** Whether at least every other message waits. Rarer waits are treated as the timeouts of idle threads. */
    public boolean waitsRegularly() {
        return 2 * spread.lowest().extra(MetricType.WAITS.key()) >= figures.messages();
    }

    /**
     * The methods of a later measurement, summed by package wherever this entry is, so that the two can be compared key
     * by key.
     */
    public SortedMap<MethodKey, Counts> methodsLikeThese(Map<MethodKey, Counts> later) {
        return new PackageSummary(this).methodsLike(later);
    }

    /** The types of a later measurement, summed by package wherever this entry is. */
    public SortedMap<String, Allocation> typesLikeThese(Map<String, Allocation> later) {
        return new PackageSummary(this).typesLike(later);
    }

    /**
     * The methods of a later measurement, with the program's own renamed to the names that they would have in this
     * entry.
     */
    public SortedMap<MethodKey, Counts> methodsNamedLikeThese(Map<MethodKey, Counts> later) {
        return PackageSummary.stableMethods(later, OwnCode.of(fingerprint()));
    }

    /** Like {@link #methodsNamedLikeThese}, for types. */
    public SortedMap<String, Allocation> typesNamedLikeThese(Map<String, Allocation> later) {
        return PackageSummary.stableTypes(later, OwnCode.of(fingerprint()), Allocation::plus);
    }

    /** The items of a metric in any counts, of which the program's own retained types have their stable names. */
    public SortedMap<String, Long> itemsNamedLikeThese(Counts counts, MetricId metric) {
        SortedMap<String, Long> items = Items.of(counts, metric.label());
        return metric.type().isRetained()
                ? PackageSummary.stableTypes(items, OwnCode.of(fingerprint()), Long::sum)
                : items;
    }

    /**
     * What a method cost, without its time if that used different prices; empty if only a sum that includes it is
     * known.
     */
    public Optional<Counts> method(MethodKey method) {
        return new PackageSummary(this)
                .costOf(method)
                .map(counts -> hasTimeByMethod() ? counts : TimeEstimate.removedFrom(counts));
    }

    /** The allocations of a type; empty if only a sum that includes it is known, or if the entry has no types. */
    public Optional<Allocation> type(String type) {
        return new PackageSummary(this).allocationsOf(type);
    }

    /** Whether an item that this entry does not list cost nothing. Files keep only the items of some metrics. */
    public boolean hasItems(MetricId metric) {
        return metric.type().hasStoredItems()
                || metric.of(figures.steady()) == 0
                || !Items.of(figures.steady(), metric.label()).isEmpty();
    }

    /** Whether the method belongs to the measured program, and not to a library or the JDK. */
    public boolean isOwn(MethodKey method) {
        return OwnCode.of(fingerprint()).declares(method);
    }

    /** Whether a cost has the same steady counts in the metrics that decide exactness, in total and for each method or package. */
    public boolean agreesWith(Cost cost) {
        Tally now = new Tally(cost.figures().steady(), methodsLikeThese(cost.methods()), types());
        return figures.messages() == cost.figures().messages()
                && new Tally(figures.steady(), methods(), types()).agreesWith(now);
    }

    /** Whether the other entry's methods and types add up to those of this one. */
    boolean summarizes(Recorded other) {
        return methodsLikeThese(other.methods()).equals(methods())
                && typesLikeThese(other.types()).equals(types());
    }

    /** This entry with other methods and types. */
    public Recorded with(SortedMap<MethodKey, Counts> otherMethods, SortedMap<String, Allocation> otherTypes) {
        return new Recorded(figures, spread, scaling, breakdown.with(otherMethods, otherTypes), scope, defaultLimits);
    }

    /** This entry with other source lines. */
    public Recorded withLines(List<RecordedLine> lines) {
        return new Recorded(figures, spread, scaling, breakdown.withLines(lines), scope, defaultLimits);
    }

    /** This entry after a method was renamed: its source lines have the new name. */
    public Recorded withLinesMoved(MethodKey from, MethodKey to) {
        String before = RecordedLine.nameOf(from.className(), from.name());
        String after = RecordedLine.nameOf(to.className(), to.name());
        return withLines(breakdown.lines().stream()
                .map(line -> line.method().equals(before) ? line.movedTo(after) : line)
                .toList());
    }

    /** This entry with an offset added to its steady totals and their spread, but not to any method. */
    public Recorded shiftedBy(Counts offset) {
        Figures shifted = new Figures(
                figures.messages(), figures.steady().plus(offset), figures.cold(), figures.run(), figures.metrics());
        return new Recorded(shifted, spread.plus(offset, offset), scaling, breakdown, scope, defaultLimits);
    }

    /**
     * This entry with costs that were accepted after it was saved.
     *
     * @param causes by name, totals over all messages
     * @param changes how much more each message costs
     */
    public Recorded accepting(Map<String, Counts> causes, Optional<MessageCounts> changes) {
        return shiftedBy(causes.values().stream().reduce(Counts.ZERO, Counts::plus))
                .with(breakdown.accepting(causes, changes));
    }

    /** This entry with a program's default limits replaced by the strict ones. */
    Recorded strict() {
        List<DefaultLimit> usual = DefaultLimit.current(figures.metrics());
        List<DefaultLimit> limits = new ArrayList<>(defaultLimits);
        limits.replaceAll(limit -> usual.contains(limit)
                ? DefaultLimit.of(LimitProfile.PROGRAM_STRICT, List.of(limit.metric()))
                        .getFirst()
                : limit);
        RunMetadata marked = metadata().with(metadata().markers().asStrict());
        return new Recorded(figures, spread, scaling, breakdown, scope.with(marked), limits);
    }

    /** Whether it has the strict default limits because the user asked for them. */
    public boolean isStrict() {
        return metadata().markers().strict();
    }

    /** Its steady totals without the costs that have been accepted since it was saved. */
    public Counts asSaved() {
        return breakdown.accepted().values().stream().reduce(figures.steady(), Counts::minus);
    }

    Recorded with(RecordedBreakdown other) {
        return new Recorded(figures, spread, scaling, other, scope, defaultLimits);
    }

    /** This entry with other conditions. */
    public Recorded with(Fingerprint other) {
        return with(metadata().with(other));
    }

    public Recorded with(RunMetadata other) {
        return new Recorded(figures, spread, scaling, breakdown, scope.with(other), defaultLimits);
    }

    /** The quantity of one kind of work in this entry's time estimate, over all messages. */
    long quantity(Work work) {
        return TimeEstimate.quantities(figures.steady()).getOrDefault(work, 0L);
    }

    /**
     * Numbers of classes. Those that were not counted are the highest of all runs.
     *
     * @param classes classes counted in the largest run; files do not keep it, so it is 0 after reading
     * @param hidden hidden classes that ran uncounted
     * @param excluded classes of the program left out on purpose
     * @param failed classes that could not be counted
     */
    public record CoverageSize(long classes, long hidden, long excluded, long failed) {

        /** All zeros. */
        public static final CoverageSize NONE = new CoverageSize(0, 0, 0, 0);

        /** The numbers of a set of runs. */
        public static CoverageSize of(RunSet runs) {
            return new CoverageSize(
                    runs.upper().scope().coverage().classes(),
                    most(runs, Coverage::hiddenUncounted),
                    most(runs, Coverage::excludedOfProgram),
                    UncountedReach.inWholeRuns(runs).size());
        }

        private static long most(RunSet runs, ToLongFunction<Coverage> size) {
            return runs.runs().stream()
                    .map(run -> run.scope().coverage())
                    .mapToLong(size)
                    .max()
                    .orElse(0);
        }
    }
}
