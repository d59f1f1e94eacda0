package dev.postage.report.verdict.hot;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.OwnGrowth;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which growth of a hot method fails.
 *
 * <p>Each test is judged by itself, because it is one kind of message, and a mean over all tests would hide the rare
 * kinds. Trades are judged by the estimated time, so that a commit and its revert cannot both fail unless one of them
 * exceeds the bounds of a trade, adds a shared lock, or breaks a wide limit in calls that throw.
 */
public final class HotRules {
    /** A message may cost this many times the mean of all calls, of which most can be idle ticks. */
    private static final int COSTLIEST_CALL = 10;

    /** Growth is not noise if it is this many times the difference between two runs of one commit. */
    private static final int SPREADS = 2;

    /** A thread that has to wait for a lock or a queue allocates a node. */
    private static final int STRAY_OBJECTS = 2;

    /** The JIT compiler removes much of a null check or a call of a small helper. */
    private static final int INSTRUCTION_FLOOR = 50;

    private static final int OBJECT_PERCENT = 5;

    /** The time that a trade may add to a call however short it is: about that of a buffer of 6 KB. */
    private static final int TRADE_FLOOR_NS = 1000;

    static final Rule<Growth> FEW_STRAYS = new Rule<>(
            "stray objects",
            "Where timing matters, all its calls in a test may together allocate " + STRAY_OBJECTS + " more objects.",
            it -> it.sample.dependsOnTiming()
                    && it.metric() == Metric.BLOCKS
                    && it.sample.growth(Metric.BLOCKS) <= STRAY_OBJECTS);

    static final Rule<Growth> HOT_METHOD = new Rule<>(
            "hot method",
            "A call of a hot method fails in any test if a change makes it break a scenario's default limit on"
                    + " instructions, objects, bytes or shared locks, and no rule below excuses that.",
            it -> it.cause.isPresent());

    static final Rule<Growth> FIRST_USE = new Rule<>(
            "first use",
            "A line that fills a field may add fewer than one object in " + NoiseThresholds.RARE_EVENT_DIVISOR
                    + " calls.",
            it -> it.metric() == Metric.BLOCKS
                    && it.cause.filter(HotCause::assignsField).isPresent()
                    && NoiseThresholds.RARE_EVENT_DIVISOR * it.sample.growth(Metric.BLOCKS)
                            < it.sample.after().calls());

    static final Rule<Growth> SMALL_GROWTH = new Rule<>(
            "small growth",
            "Without `--strict`, up to " + INSTRUCTION_FLOOR + " more instructions or " + OBJECT_PERCENT
                    + " % more objects in a call are a notice.",
            it -> it.isSmall(it.check.actual()));

    static final Rule<Growth> ERROR_PATH = new Rule<>(
            "error path",
            "Without `--strict`, a call that throws at both commits, or whose test expects to end in an exception, has"
                    + " the wide limits of a test. Growth within them is a notice.",
            HotRules::isInErrorPath);

    static final Rule<Growth> FASTER_CALL = new Rule<>(
            "faster call",
            "Without `--strict`, more instructions, objects or bytes are a notice if the call's estimated time falls.",
            it -> !it.strict && it.metric() instanceof Metric && HotTime.added(it.sample) < 0);

    public static final Rule<Trade> FASTER_OVERALL = new Rule<>(
            "faster overall",
            "Without `--strict`, they are also a notice if the method's estimated time over all tests does"
                    + " not rise. The call's instructions may at most double, and its time may double or grow by "
                    + TRADE_FLOOR_NS + " ns.",
            HotRules::isFairTrade);

    public static final Rule<TradingRow> HOT_TRADE = new Rule<>(
            "hot trade",
            "A test only gets a notice if it keeps its wide limits apart from what those two kinds of trade add.",
            it -> it.row.grown().stream().allMatch(it::keepsOtherwise));

    static final Rule<Growth> OTHER_MIX = new Rule<>(
            "other mix",
            "If the number of its calls differs, their total must break the limit too, after each further call is"
                    + " allowed the earlier mean, or on other threads " + COSTLIEST_CALL + " times that.",
            HotRules::isExplainedByMix);

    static final Rule<Growth> HOT_THREAD = new Rule<>(
            "hot thread",
            "Where timing matters, its growth only fails if the changed lines account for it, if it uses a changed library, or"
                    + " if it breaks the wide limit of a test.",
            it -> it.sample.dependsOnTiming()
                    && it.cause
                            .filter(cause -> cause.measured() || cause.change().kind() == CodeChange.Kind.LIBRARY)
                            .isEmpty()
                    && !breaksWideLimit(it));

    static final Rule<Runs> NOT_REPEATED = new Rule<>(
            "not repeated",
            "Its growth must show again in a second run of both commits, and be " + SPREADS
                    + " times as large as the difference between two runs of either.",
            HotRules::mayBeNoise);

    /** What these rules allow does not count as growth at all. */
    static final List<Rule<Growth>> NO_GROWTH = List.of(FEW_STRAYS, FIRST_USE);

    /** The first of these that applies lets growth pass. */
    static final List<Rule<Growth>> EXCUSES = List.of(SMALL_GROWTH, ERROR_PATH, FASTER_CALL, OTHER_MIX, HOT_THREAD);

    /** In the order in which they are applied. */
    public static final List<Rule<?>> ALL = List.of(
            HOT_METHOD,
            FEW_STRAYS,
            FIRST_USE,
            SMALL_GROWTH,
            ERROR_PATH,
            FASTER_CALL,
            OTHER_MIX,
            HOT_THREAD,
            FASTER_OVERALL,
            HOT_TRADE,
            NOT_REPEATED);

    /** Why growth passes with a notice, by the name of the rule. Every other rule excuses growth as possible noise. */
    public static final Map<String, String> NOTICES = Map.of(
            SMALL_GROWTH.name(), "the growth is small",
            ERROR_PATH.name(), "that test ends in an exception",
            FASTER_CALL.name(), "the call's estimated time falls",
            FASTER_OVERALL.name(), "it saves at least as much estimated time in other tests");

    /** A broken limit of a sample. */
    record Growth(HotSample sample, LimitCheck check, Optional<HotCause> cause, boolean strict) {
        MetricId metric() {
            return check.metric();
        }

        /** Whether a mean of this much for each call would only be a little over the limit. */
        boolean isSmall(Amount mean) {
            return !strict && metric() instanceof Metric && small().permits(mean);
        }

        private Allowance small() {
            return allowance(check.limit(), check.before().orElseThrow());
        }
    }

    /**
     * A sample that breaks limits, which the method's savings may pay for.
     *
     * @param addedPs the sum of {@link HotTime#added} over all samples of the method
     */
    public record Trade(HotSample sample, List<LimitCheck> broken, long addedPs) {}

    /** A row that breaks a wide limit, with those of its samples that {@linkplain JudgedSample#isTrade are trades}. */
    public record TradingRow(JudgedTest row, List<HotSample> trades) {
        /** Only the largest trade counts, because one hot method may be part of another. */
        private boolean keepsOtherwise(LimitCheck check) {
            MetricId metric = check.metric();
            // a method's bytes take each object to be as small as possible, but a row's are measured
            long unseenBytes = metric == Metric.BYTES ? MethodCost.SMALLEST_OBJECT_BYTES : 0;
            double excess = Severity.added(check).doubleValue() - OwnGrowth.allowedGrowth(check);
            return check.hasDefaultLimit()
                    && metric instanceof Metric
                    && trades.stream()
                            .anyMatch(trade -> trade.growth(metric) + unseenBytes * trade.growth(Metric.BLOCKS)
                                    >= excess * row.runsNow());
        }
    }

    /** One limit in two runs of both commits. It was broken in the first. */
    record Runs(LimitCheck first, LimitCheck second) {}

    private HotRules() {}

    /** Whether a call with this mean cost may add {@code added} more, without {@code --strict}. */
    public static boolean allows(Metric metric, Amount mean, long added) {
        return allowance(Limit.defaultsFor(LimitProfile.PROGRAM_STRICT, metric).getFirst(), mean)
                .permits(new Amount(mean.difference() + added * mean.messages(), mean.messages()));
    }

    private static Allowance allowance(Limit limit, Amount before) {
        Bound.Growth bound = (Bound.Growth) limit.bound();
        MetricId metric = limit.metric();
        return Allowance.of(
                new Bound.Growth(
                        metric == Metric.BLOCKS ? BigDecimal.valueOf(OBJECT_PERCENT) : bound.percent(),
                        metric == Metric.INSTRUCTIONS ? BigDecimal.valueOf(INSTRUCTION_FLOOR) : bound.floor()),
                before);
    }

    /** Only the calls that throw get the wide limit, so one bad message does not loosen that of many good ones. */
    private static boolean isInErrorPath(Growth growth) {
        HotSample sample = growth.sample;
        double share = (double) sample.throwingCalls() / sample.after().calls();
        LimitProfile profile = sample.dependsOnTiming() ? LimitProfile.SUITE : LimitProfile.SUITE_REPEATABLE;
        double small = growth.small().total().doubleValue();
        if (growth.strict || share <= 0) {
            return false;
        }
        for (Limit limit : Limit.defaultsFor(profile, growth.metric())) {
            double wide = sample.check(limit).allowed().orElseThrow().total().doubleValue();
            BigDecimal total = BigDecimal.valueOf(small + share * (wide - small));
            if (new Allowance(total, sample.before().calls()).permits(growth.check.actual())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFairTrade(Trade trade) {
        HotSample sample = trade.sample;
        MetricDiff time = HotTime.of(sample);
        return trade.addedPs <= 0
                && trade.broken.stream().allMatch(check -> check.metric() instanceof Metric)
                && HotTime.added(sample) > 0
                && time.addedPerCall() <= Math.max(time.meanBefore(), 1000.0 * TRADE_FLOOR_NS)
                && 2 * sample.growth(Metric.INSTRUCTIONS)
                        <= sample.after().total().instructions();
    }

    private static boolean isExplainedByMix(Growth growth) {
        MetricDiff cost = growth.sample.diff().in(growth.metric()::of);
        long calls = cost.callsBefore();
        long factor = growth.sample.dependsOnTiming() ? Math.min(COSTLIEST_CALL, calls) : 1;
        double further = (double) Math.max(0, cost.callsAfter() - calls) * factor * cost.before() / calls;
        Amount remainder = new Amount(cost.after() - Math.round(further), calls);
        return cost.callsAfter() != calls
                && (growth.check.allowed().orElseThrow().permits(remainder) || growth.isSmall(remainder));
    }

    private static boolean breaksWideLimit(Growth growth) {
        return Limit.defaultsFor(LimitProfile.SUITE, growth.metric()).stream()
                .anyMatch(limit -> growth.sample.check(limit).fails());
    }

    private static boolean mayBeNoise(Runs runs) {
        double spread = Math.max(
                distance(runs.first.actual(), runs.second.actual()),
                distance(runs.first.before().orElseThrow(), runs.second.before().orElseThrow()));
        return runs.second.holds()
                || Severity.added(runs.first).min(Severity.added(runs.second)).doubleValue() < SPREADS * spread;
    }

    private static double distance(Amount one, Amount other) {
        return Math.abs(OwnGrowth.value(one) - OwnGrowth.value(other));
    }
}
