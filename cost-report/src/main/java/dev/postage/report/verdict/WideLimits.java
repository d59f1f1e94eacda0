package dev.postage.report.verdict;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Counts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Replaces the strict default limits of a row with {@linkplain SuiteLimits#failing those that fail any gate}. */
public final class WideLimits {
    /** These metrics keep their strict limits, because one more write in each of many runs is no accident. */
    private static final Set<MetricType> WRITES = Set.of(MetricType.SOCKET_WRITES, MetricType.FILE_WRITES);

    /** Processed bytes must add this share of a row's instructions. Notices on instructions begin there too. */
    private static final int PROCESSED_PERCENT = 5;

    /** The least growth in objects that gets a notice. */
    private static final int NOTABLE_PERCENT = 1;

    /** The least growth that gets a notice if it is less than one object in each run. */
    private static final int NOTABLE_FRACTION_PERCENT = 5;

    public static final Rule<RowLimit> ANY_RUN = new Rule<>(
            "any run",
            "One more SQL statement, commit, HTTP call or file sync breaks its limit even if only the first run or a"
                    + " few later ones make it.",
            it -> !inAllRuns(it.row(), it.check()).equals(it.check()));

    public static final Rule<RowLimit> ADDED_STEPS = new Rule<>(
            "added steps",
            "Small steps break a limit once they add up with those that were saved since the last large one.",
            it -> sinceAccepted(it.row(), it.check()).breaksDefault());

    public static final Rule<Trade> MEMORY_FOR_SPEED = new Rule<>(
            "memory for speed",
            "Without `--strict`, more objects and bytes are waived if the row and its main code save an instruction"
                    + " for each added byte.",
            it -> buysSpeed(it.row(), it.check(), it.mainSaving()));

    public static final Rule<RowLimit> FEW_BYTES = new Rule<>(
            "few processed bytes",
            "`bytes.processed` may grow by one for each saved instruction, plus " + PROCESSED_PERCENT
                    + " % of the instructions that remain.",
            it -> isOutweighed(it.row(), it.check()));

    public static final Rule<RowLimit> FEW_OBJECTS = new Rule<>(
            "few objects",
            "Without `--strict`, more objects get a notice only from " + NOTABLE_PERCENT + " %, or from "
                    + NOTABLE_FRACTION_PERCENT + " % if that is less than one object for each run.",
            it -> isTrifle(it.check()));

    /** One limit of a row. */
    public record RowLimit(JudgedTest row, LimitCheck check) {}

    /**
     * A limit on a row's allocation.
     *
     * @param mainSaving gives the most instructions that the main code can have saved in each run of a row
     */
    public record Trade(JudgedTest row, LimitCheck check, ToLongFunction<JudgedTest> mainSaving) {}

    private WideLimits() {}

    /**
     * Checks a row against the wide limits. The user's limits stay, and override them.
     *
     * @param strict the row, checked against its strict limits
     * @param metrics the metrics that were measured
     * @param mainSaving as in {@link Trade}
     */
    public static JudgedTest check(JudgedTest strict, List<MetricId> metrics, ToLongFunction<JudgedTest> mainSaving) {
        if (strict.entry(Phase.STEADY).isEmpty()) {
            return strict;
        }
        List<LimitCheck> checks = new ArrayList<>(strict.checks());
        checks.removeIf(check ->
                check.hasDefaultLimit() && !WRITES.contains(check.metric().type()));
        List<Limit> given = checks.stream().map(LimitCheck::limit).toList();
        AppliedLimits.remainingDefaults(Limit.of(SuiteLimits.failing(strict.cost(), metrics)), given).stream()
                .filter(limit -> !includesClassLoading(strict, limit.measure()))
                .map(strict::check)
                .map(check -> applies(ADDED_STEPS, strict, check) ? sinceAccepted(strict, check) : check)
                .map(check -> applies(ANY_RUN, strict, check) ? inAllRuns(strict, check) : check)
                // most rows have no I/O at all
                .filter(check -> check.before().isPresent()
                        && (check.actual().difference() > 0 || check.metric() instanceof Metric))
                .map(check -> MEMORY_FOR_SPEED.appliesTo(new Trade(strict, check, mainSaving))
                        ? Waiver.BUYS_SPEED.applyTo(check)
                        : check)
                .map(check -> applies(FEW_BYTES, strict, check) ? Waiver.OUTWEIGHED.applyTo(check) : check)
                .forEach(checks::add);
        return strict.with(List.copyOf(checks));
    }

    private static boolean applies(Rule<RowLimit> rule, JudgedTest row, LimitCheck check) {
        return rule.appliesTo(new RowLimit(row, check));
    }

    /**
     * One more query counts even if the mean of the later runs hides it, because it is in the first run or in a few
     * among many. Returns the check that shows it, or else the given one.
     */
    private static LimitCheck inAllRuns(JudgedTest row, LimitCheck check) {
        MetricId metric = check.metric();
        if (!check.holds()
                || !SuiteLimits.isOperation(metric)
                || row.compared().later().isEmpty()
                // its first run may start a server
                || row.cost().isSetUp()
                || row.entry(Phase.COLD).isEmpty()) {
            return check;
        }
        Function<Phase, LimitCheck> exact = phase -> row.check(new Limit(
                new Measure(phase, metric),
                new Bound.Growth(BigDecimal.ZERO, BigDecimal.ZERO),
                check.limit().origin()));
        LimitCheck first = exact.apply(Phase.COLD);
        LimitCheck later = exact.apply(Phase.STEADY);
        if (!row.ranAsOften()) {
            return first.breaksDefault() ? first : check;
        }
        long added = Stream.of(first, later)
                .mapToLong(it -> it.actual().difference()
                        - it.before().map(Amount::difference).orElse(0L))
                .sum();
        return Stream.of(first, later)
                .filter(it -> added > 0 && it.breaksDefault())
                .findFirst()
                .orElse(check);
    }

    private static boolean includesClassLoading(JudgedTest test, Measure measure) {
        return measure.id().type().growsWithClassLoading() && !test.leavesOutOneTime(measure);
    }

    /** A small step fails if it adds up with the earlier steps that were saved. */
    private static LimitCheck sinceAccepted(JudgedTest strict, LimitCheck check) {
        Optional<Counts> accepted = strict.detailsBefore().flatMap(SavedSuite.Details::accepted);
        boolean stepped = check.metric() instanceof Metric
                && check.before().isPresent()
                && check.actual().compareTo(check.before().get()) > 0;
        if (accepted.isEmpty() || !stepped || check.breaksDefault()) {
            return check;
        }
        LimitCheck sum = check.limit().check(new Amount(check.metric().of(accepted.get()), 1), check.actual());
        return sum.breaksDefault() ? sum : check;
    }

    /** Waives the row's strict limits on allocation if it trades memory for speed, so that a gain gets no notice. */
    public static JudgedTest waiveTrade(JudgedTest row, ToLongFunction<JudgedTest> mainSaving) {
        return row.waivedIf(check -> MEMORY_FOR_SPEED.appliesTo(new Trade(row, check, mainSaving)), Waiver.BUYS_SPEED);
    }

    /** A strict gate allows no more objects at all, but a notice about a fraction of one helps nobody. */
    public static JudgedTest withoutTrifles(JudgedTest row) {
        return row.with(row.checks().stream()
                .filter(check -> !applies(FEW_OBJECTS, row, check))
                .toList());
    }

    private static boolean isTrifle(LimitCheck check) {
        if (!check.breaksDefault() || check.metric() != Metric.BLOCKS) {
            return false;
        }
        double percent = 100 * (Severity.factor(check.actual(), check.before()).doubleValue() - 1);
        return percent < (Severity.added(check).doubleValue() < 1 ? NOTABLE_FRACTION_PERCENT : NOTABLE_PERCENT);
    }

    /** A cache or an index is not a regression if it saves an instruction for each byte that it adds. */
    private static boolean buysSpeed(JudgedTest test, LimitCheck check, ToLongFunction<JudgedTest> mainSaving) {
        MetricId metric = check.metric();
        return check.breaksDefault()
                && (metric == Metric.BLOCKS || metric == Metric.BYTES)
                && -growth(test, Metric.INSTRUCTIONS) > Math.max(0, growth(test, Metric.BYTES))
                && mainSaving.applyAsLong(test) > Math.max(0, growth(test, Metric.BYTES));
    }

    /** A byte is weighed as one instruction, so replacing a loop with {@code indexOf} is not a regression. */
    private static boolean isOutweighed(JudgedTest test, LimitCheck check) {
        MetricId metric = check.metric();
        if (!check.breaksDefault() || metric.type() != MetricType.BYTES_PROCESSED) {
            return false;
        }
        Amount instructions = test.mean(Measure.steady(Metric.INSTRUCTIONS));
        long added = growth(test, metric) + Math.min(0, growth(test, Metric.INSTRUCTIONS));
        return added < instructions.difference() / instructions.messages() * PROCESSED_PERCENT / 100;
    }

    private static long growth(JudgedTest test, MetricId metric) {
        Amount now = test.mean(Measure.steady(metric));
        Amount before = test.meanBefore(Measure.steady(metric)).orElseThrow();
        return now.difference() / now.messages() - before.difference() / before.messages();
    }

    /**
     * The checks of a row that passes, with each strict limit that it exceeds in place of the wide one.
     *
     * @param strict the same row, whose broken strict limits are all waived
     */
    public static JudgedTest withSmallGrowth(JudgedTest wide, JudgedTest strict) {
        Map<Measure, LimitCheck> defaults = new LinkedHashMap<>();
        Stream.concat(
                        wide.checks().stream().filter(LimitCheck::hasDefaultLimit),
                        strict.checks().stream().filter(check -> check.waiver().isPresent()))
                .forEach(check -> defaults.put(check.limit().measure(), check));
        List<LimitCheck> checks = new ArrayList<>(wide.checks());
        checks.removeIf(LimitCheck::hasDefaultLimit);
        checks.addAll(defaults.values());
        Optional<String> rule = wide.diagnosis().rule().or(strict.diagnosis()::rule);
        return rule.map(wide::decidedBy).orElse(wide).with(List.copyOf(checks));
    }
}
