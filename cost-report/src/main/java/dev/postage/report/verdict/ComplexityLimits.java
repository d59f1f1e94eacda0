package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks how a cost grows with the size of a message, against limits such as {@code instructions<=linear} and against the baseline. */
public final class ComplexityLimits {
    /** Why a limit on complexity cannot be checked without sizes. */
    public static final String NEEDS_SIZES =
            "A limit on complexity needs the cost at several sizes. Add --sizes 10,20,40,80, or 'sizes' in postage.yaml.";

    private ComplexityLimits() {}

    /** Whether the limit is on complexity, and the cost has no curve for it. */
    static boolean lacksSizes(Limit limit, Cost cost) {
        return limit.complexity().isPresent()
                && curve(cost.scaling(), limit.metric()).isEmpty();
    }

    /**
     * Whether a limit on the class is meant for a service's endpoints, and not for this row. Only a service's endpoints
     * have classes, so a pattern that matches every endpoint does not limit those of its other rows.
     */
    static boolean isMeantForEndpoints(ScopedLimit scoped, Cost cost) {
        return scoped.limit().complexity().isPresent()
                && cost.serviceRow()
                        .filter(row -> !row.isEndpoint()
                                && scoped.scenarios().matches(new ServiceRow(row.service(), "*").scenario()))
                        .isPresent();
    }

    /** Checks a limit on complexity that does not {@linkplain #lacksSizes lack sizes}. */
    static LimitCheck check(Limit limit, Cost cost, Optional<Recorded> baseline) {
        MetricId metric = limit.metric();
        Curve now = curve(cost.scaling(), metric).orElseThrow();
        Optional<Complexity> before =
                curve(baseline.flatMap(Recorded::scaling), metric).flatMap(Curve::complexity);
        return new LimitCheck(
                limit,
                cost.figures().steady(metric),
                baseline.map(entry -> entry.figures().steady(metric)),
                Optional.empty(),
                outcome(now, limit.complexity().orElseThrow()),
                Optional.empty(),
                Optional.of(
                        new LimitCheck.Classes(likelyClass(now), now.formula().isPresent(), before)));
    }

    private static Outcome outcome(Curve curve, Complexity worst) {
        if (curve.atLeast().isWorseThan(worst)) {
            return Outcome.BROKEN;
        }
        return curve.complexity().orElse(curve.atMost()).isWorseThan(worst) ? Outcome.UNCHECKED : Outcome.HELD;
    }

    /**
     * Adds a broken default limit for each metric that moved to a worse class, unless the user limits its class. Then waives the
     * default limits that a better class makes up for.
     */
    static List<LimitCheck> withDefaults(List<LimitCheck> checks, Recorded baseline, Cost cost) {
        List<MetricId> limited = checks.stream()
                .filter(check -> check.classes().isPresent())
                .map(LimitCheck::metric)
                .toList();
        Stream<LimitCheck> worse = ClassChange.worse(baseline, cost).stream()
                .filter(change -> !limited.contains(change.metric()))
                .map(change -> Limit.onComplexity(
                        change.metric(),
                        change.flatter().complexity().orElse(change.flatter().atMost()),
                        new Origin.BuiltIn()))
                .map(limit -> check(limit, cost, Optional.of(baseline)));
        return Stream.concat(checks.stream(), worse)
                .map(new ComplexityWaiver(baseline, cost)::apply)
                .toList();
    }

    static Optional<Curve> curve(Optional<Scaling> scaling, MetricId metric) {
        return scaling.flatMap(all -> all.curve(metric.label()));
    }

    /** The class that fits or, if none does, the best that the counts allow. */
    static Complexity likelyClass(Curve curve) {
        return curve.complexity().orElse(curve.atLeast());
    }
}
