package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.CompiledCode.Stored;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Work;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** How the compiled code differs from the baseline's, and what follows for the default limits. */
public final class CompiledChange {
    /** A baseline does not list it, and it only applies to a {@linkplain #isCliff cliff}. */
    private static final Limit NO_GROWTH = Limit.of(
                    List.of(new DefaultLimit(Compilation.BYTES, BigDecimal.ZERO, BigDecimal.ZERO)))
            .getFirst();

    private static final Set<Work> REMOVABLE =
            Set.of(Work.DIRECT_CALL, Work.VIRTUAL_CALL, Work.INTERFACE_CALL, Work.OBJECT, Work.ALLOCATED_BYTE);

    /** As much as the default limit on instructions allows. */
    private static final int FREE_PERCENT = 5;

    /** The smallest object in every other message. Splitting a method moved a JSON parser by 5, as a rare path was compiled later. */
    private static final int LEAST_ESCAPING_BYTES = 8;

    /** With compact headers. */
    private static final int SMALLEST_OBJECT_BYTES = 8;

    private final Recorded baseline;
    private final Stored saved;
    private final Cost cost;
    private final CompiledCode now;

    private CompiledChange(Recorded baseline, Stored saved, Cost cost, CompiledCode now) {
        this.baseline = baseline;
        this.saved = saved;
        this.cost = cost;
        this.now = now;
    }

    /** Empty unless both sides were compiled, by the same JDK. */
    public static Optional<CompiledChange> of(Judged judged) {
        return savedFor(judged).flatMap(entry -> between(entry, judged.cost()));
    }

    static Optional<CompiledChange> between(Recorded baseline, Cost cost) {
        return Stored.in(baseline.fingerprint())
                .filter(_ -> isComparable(baseline, cost))
                .flatMap(saved -> cost.compiled().map(now -> new CompiledChange(baseline, saved, cost, now)));
    }

    /** The baseline's entry, if it has a figure that a new one could be compared with. */
    public static Optional<Recorded> savedFor(Judged judged) {
        boolean comparable = judged.verdict().obstacles().stream().allMatch(Verdict.Obstacle::ofAPart);
        return judged.baseline()
                .flatMap(Baseline::entry)
                .filter(entry -> comparable && isComparable(entry, judged.cost()));
    }

    private static boolean isComparable(Recorded baseline, Cost cost) {
        return baseline.figures().metrics().contains(Compilation.BYTES)
                && PlatformChange.between(baseline.fingerprint(), cost.runs().fingerprint())
                        .isEmpty();
    }

    /** Whether a limit is broken that unchanged compiled code would excuse. */
    public static boolean couldWaive(Judged judged) {
        return judged.comparable().filter(entry -> !entry.isStrict()).isPresent()
                && judged.checks().stream().anyMatch(CompiledChange::breaksDefaultOnAllocation);
    }

    private static boolean breaksDefaultOnAllocation(LimitCheck check) {
        return check.breaksDefault() && (check.metric() == Metric.BLOCKS || check.metric() == Metric.BYTES);
    }

    /** Whether a waiver depends on what the late messages allocate without the optimising compiler. */
    public static boolean needsUnoptimisedBytes(Judged counted, long compiledBytes) {
        return savedFor(counted)
                .filter(entry -> !entry.isStrict()
                        && compiledBytes == Compilation.BYTES.of(entry.figures().steady()))
                .filter(entry -> counted.cost().figures().steady().bytes()
                        > entry.figures().steady().bytes())
                .filter(_ -> counted.checks().stream().anyMatch(LimitCheck::breaksDefault))
                .isPresent();
    }

    /** The checks without the breaches that the JIT removes. */
    List<LimitCheck> waived(List<LimitCheck> checks) {
        boolean unchanged =
                now.bytes() == Compilation.BYTES.of(baseline.figures().steady());
        return unchanged && !baseline.isStrict() && coversNewObjects()
                ? checks.stream().map(this::waivedIfFree).toList()
                : checks;
    }

    /**
     * Whether the compiled bytes would have shown the new objects. They would not if those are outside the message loop, are
     * only allocated by early messages, or take the place of larger ones.
     */
    private boolean coversNewObjects() {
        Counts counted = cost.figures().steady();
        Counts more = counted.minus(baseline.figures().steady());
        if (more.bytes() <= 0 || more.bytes() < SMALLEST_OBJECT_BYTES * more.blocks()) {
            return more.blocks() <= 0;
        }
        RunSet runs = cost.runs();
        long madeByVm = runs.upper()
                .measuredBytes()
                .minus(runs.lower().measuredBytes())
                .madeByVm()
                .orElse(0);
        return now.unoptimisedBytes().isPresent()
                && now.unoptimisedBytes().getAsLong() - madeByVm >= counted.bytes() - more.bytes() / 2;
    }

    /** The breach that a cliff causes; empty if there is none, or if the user limits that growth. */
    Optional<LimitCheck> breach(List<LimitCheck> stated) {
        boolean leftToUser = stated.stream()
                .anyMatch(check -> check.metric().equals(Compilation.BYTES)
                        && check.limit().needsBaseline());
        return isCliff() && !leftToUser
                ? Optional.of(
                        NO_GROWTH.check(baseline.figures().steady(Compilation.BYTES), cost.steady(Compilation.BYTES)))
                : Optional.empty();
    }

    /** How much {@code compiled.bytes} has grown beyond the baseline and its accepted costs. */
    public Counts growth() {
        return Compilation.BYTES.counts(Math.max(
                0, now.bytes() - Compilation.BYTES.of(baseline.figures().steady())));
    }

    private LimitCheck waivedIfFree(LimitCheck check) {
        if (breaksDefaultOnAllocation(check)) {
            return Waiver.REMOVED_BY_JIT.applyTo(check);
        }
        boolean onWork = check.limit().measure().equals(Measure.steady(Metric.INSTRUCTIONS))
                || check.limit().measure().equals(Measure.steady(MetricId.time()));
        return onWork && check.breaksDefault() && newRefusals().isEmpty() && growsOnlyByCalls()
                ? Waiver.INLINED.applyTo(check)
                : check;
    }

    /**
     * Whether the work has hardly grown, once the JIT has inlined the calls and removed the new objects. The estimate of time
     * guesses which instructions a method runs, so the exact number of those outside tiny methods must agree with it.
     */
    private boolean growsOnlyByCalls() {
        Map<Work, Long> before = TimeEstimate.quantities(baseline.asSaved());
        Map<Work, Long> after = TimeEstimate.quantities(cost.figures().steady());
        before.keySet().removeAll(REMOVABLE);
        after.keySet().removeAll(REMOVABLE);
        long moreTime = nanoseconds(after) - nanoseconds(before);
        long moreInstructions = outsideTinyMethods(after) - outsideTinyMethods(before);
        // one exception or system call would otherwise make room for thousands of instructions
        before.keySet().removeIf(work -> !work.isBytecode());
        return !before.isEmpty()
                && 100 * moreTime <= FREE_PERCENT * nanoseconds(before)
                && 100 * moreInstructions <= FREE_PERCENT * outsideTinyMethods(before);
    }

    private static long outsideTinyMethods(Map<Work, Long> work) {
        return work.keySet().stream()
                .filter(kind -> kind.isBytecode() && kind != Work.ACCESSOR && kind != Work.FORCED_INLINE)
                .mapToLong(work::get)
                .sum();
    }

    private static long nanoseconds(Map<Work, Long> work) {
        return MetricId.time().of(TimeEstimate.of(work));
    }

    /** Whether objects escape that did not, and a new refusal explains that. */
    private boolean isCliff() {
        return escapes() && !newRefusals().isEmpty();
    }

    /** Whether the compiled code has grown by clearly more than the counted bytes explain. */
    public boolean escapes() {
        // a cost that was accepted on another platform has no compiled bytes
        return escapesSince(baseline.figures().steady()) && escapesSince(baseline.asSaved());
    }

    private boolean escapesSince(Counts before) {
        long compiled = now.bytes() - Compilation.BYTES.of(before);
        long counted = cost.figures().steady().bytes() - before.bytes();
        return compiled - Math.max(0, counted)
                >= LEAST_ESCAPING_BYTES * cost.figures().messages();
    }

    /** The refusals that the baseline lacks. A new method was never inlined, so it only counts if objects escape. */
    public List<Refusal> newRefusals() {
        Set<String> known =
                baseline.methods().keySet().stream().map(Refusal::nameOf).collect(Collectors.toSet());
        return now.refusals().stream()
                .filter(refusal -> !saved.refusals().contains(refusal.key()))
                .filter(refusal -> escapes() || known.contains(refusal.method()))
                .toList();
    }

    /** The survivors whose type their method allocates more of than it did, the largest growth first. */
    public List<Survivor> newSurvivors() {
        if (saved.survivors().isEmpty() || now.survivors().isEmpty()) {
            return List.of();
        }
        return now.survivors().get().stream()
                .filter(survivor -> growth(survivor) > 0)
                .sorted(Comparator.comparingLong(survivor -> -growth(survivor)))
                .toList();
    }

    private long growth(Survivor survivor) {
        return now.stored().survivors().orElseThrow().get(survivor.key())
                - saved.survivors().orElseThrow().getOrDefault(survivor.key(), 0L);
    }
}
