package dev.postage.report.verdict;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An upper bound on one measure of a scenario, such as {@code objects<=160}.
 *
 * @param measure what is limited
 * @param bound how high it may be; {@link #UNBOUNDED} if only its complexity is limited
 * @param origin where the limit was set
 * @param complexity how fast it may grow with the size of a message, as in {@code instructions<=linear}; empty for a limit on the amount
 */
public record Limit(Measure measure, Bound bound, Origin origin, Optional<Complexity> complexity) {
    /** The bound of a limit on complexity, which allows any amount. */
    public static final Bound UNBOUNDED = new Bound.AtMost(BigDecimal.valueOf(Long.MAX_VALUE));

    /** All tests of a suite share the same few default limits. */
    private static final Map<DefaultLimit, Limit> DEFAULTS = new ConcurrentHashMap<>();

    /** A limit on the amount. */
    public Limit(Measure measure, Bound bound, Origin origin) {
        this(measure, bound, origin, Optional.empty());
    }

    static Limit onComplexity(MetricId metric, Complexity worst, Origin origin) {
        return new Limit(Measure.steady(metric), UNBOUNDED, origin, Optional.of(worst));
    }

    /**
     * Parses a scenario's limit: {@code METRIC<=VALUE}. The metric is the label of any {@link MetricId}, such as
     * {@code objects} or {@code sql.statements}, for the steady cost; prefix it with {@code cold.} or {@code run.} for
     * whole runs, or with {@code max.} for single messages, and add {@code [KIND]} for one kind of them. The value is a
     * number, growth over the baseline ({@code +P%}), growth with a floor ({@code +P%+F}), or a required improvement
     * ({@code -P%}). For {@code time}, numbers and floors are nanoseconds unless they have a unit, as in {@code 2us}. A
     * {@linkplain Complexity#key() class} such as {@code linear} limits the growth with the size of a message.
     *
     * @param origin where the limit was set
     * @throws LimitException if the text is not a valid limit
     */
    public static Limit parse(String text, Origin origin) throws LimitException {
        return new LimitParser(text, 0, origin).limit();
    }

    /** Today's default limits on the standard metrics. A saved baseline is judged by those that it records. */
    public static List<Limit> builtIn() {
        return defaultsFor(MetricId.standard());
    }

    /** The default limits that a baseline saved today gets for these metrics. */
    public static List<Limit> defaultsFor(List<MetricId> metrics) {
        return of(DefaultLimit.current(metrics));
    }

    /** The default limit of a profile on one metric; empty if it has none. */
    public static List<Limit> defaultsFor(LimitProfile profile, MetricId metric) {
        return of(DefaultLimit.of(profile, List.of(metric)));
    }

    /** The default limits of a baseline entry, as limits. */
    public static List<Limit> of(List<DefaultLimit> defaults) {
        return defaults.stream()
                .map(each -> DEFAULTS.computeIfAbsent(
                        each,
                        limit -> new Limit(
                                Measure.steady(limit.metric()),
                                new Bound.Growth(limit.percent(), limit.floor()),
                                new Origin.BuiltIn())))
                .toList();
    }

    /** These limits, followed by today's default limits that none of them replaces. */
    public static List<Limit> withDefaults(List<Limit> limits) {
        return Stream.concat(limits.stream(), AppliedLimits.remainingDefaults(builtIn(), limits).stream())
                .toList();
    }

    /** The labels of the metrics that the agent must be asked to count so that these limits can be checked. */
    public static List<String> requestedMetrics(List<Limit> limits) {
        return MetricId.requested(limits.stream().map(Limit::metric).toList());
    }

    /** Whether a baseline is needed to check it. */
    public boolean needsBaseline() {
        return switch (bound) {
            case Bound.Growth _ -> true;
            case Bound.AtMost _ -> complexity.isPresent() && origin instanceof Origin.BuiltIn;
        };
    }

    public MetricId metric() {
        return measure.id();
    }

    /** The highest value that it allows, given the baseline's. */
    public Allowance allowance(Amount before) {
        return switch (bound) {
            case Bound.Growth growth -> Allowance.of(growth, before);
            case Bound.AtMost atMost -> Allowance.of(atMost);
        };
    }

    /** Checks a value that does not vary, given the baseline's. */
    public LimitCheck check(Amount before, Amount now) {
        return LimitCheck.decided(this, now, Optional.of(before), allowance(before));
    }

    /** Whether this limit allows the change from one amount to the other. */
    public boolean permits(Amount before, Amount now) {
        return allowance(before).permits(now);
    }
}
