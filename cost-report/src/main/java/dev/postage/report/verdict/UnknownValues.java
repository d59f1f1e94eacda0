package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.runs.PlatformChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the values that a limit on growth needs, and that a baseline from another release of Postage cannot supply. */
final class UnknownValues {
    private final Recorded before;
    private final Recorded now;
    private final PlatformChange change;

    private UnknownValues(Recorded before, Recorded now) {
        this.before = before;
        this.now = now;
        this.change = new PlatformChange(before.fingerprint(), now.fingerprint());
    }

    /** @param checks made as if all of the baseline's values were known */
    static List<Measure> of(Recorded before, Cost cost, List<LimitCheck> checks) {
        if (!before.isFromOtherRelease(cost.runs().fingerprint())) {
            return List.of();
        }
        return new UnknownValues(before, Recorded.of(cost)).among(checks);
    }

    private List<Measure> among(List<LimitCheck> checks) {
        Set<Measure> unknown = new LinkedHashSet<>();
        for (LimitCheck check : checks) {
            if (check.limit().needsBaseline() && (isOmitted(check.limit().measure()) || isBrokenByPostage(check))) {
                unknown.add(check.limit().measure());
            }
        }
        for (Limit limit : Limit.of(now.defaultLimits())) {
            if (!before.figures().metrics().contains(limit.metric()) && mayHaveGrown(limit)) {
                unknown.add(limit.measure());
            }
        }
        return List.copyOf(unknown);
    }

    private boolean isOmitted(Measure measure) {
        return before.scope().omissions().stream().anyMatch(omission -> omission.affects(measure.id(), now));
    }

    /**
     * Whether a limit is broken only by a new release of Postage. If neither the program nor the platform has changed,
     * the growth is in how Postage counts.
     */
    private boolean isBrokenByPostage(LimitCheck check) {
        return check.fails()
                && check.before()
                        .filter(value -> check.actual().compareTo(value) > 0)
                        .isPresent()
                && change.hasSameProgram()
                && PlatformChange.between(before.fingerprint(), now.fingerprint())
                        .isEmpty();
    }

    /** Whether a limit on a metric that the baseline lacks would be broken if the missing value was zero. */
    private boolean mayHaveGrown(Limit limit) {
        Measure measure = limit.measure();
        // the report on another system lists the metrics that only one of the two can count
        if (change.mayBeOtherSystem() || !now.figures().metrics().contains(measure.id())) {
            return false;
        }
        // busy threads and long methods are common, and only matter if an edit may have caused them
        if ((measure.id().type().isBackground() || measure.id().type().isAboutTheJit()) && !isEdited()) {
            return false;
        }
        Amount zero = new Amount(0, now.figures().messages());
        return !limit.permits(zero, now.lowest(measure));
    }

    /**
     * Whether the program has changed. The class path of a test has Postage's own jar, so its digest also changes with
     * each release.
     */
    private boolean isEdited() {
        if (before.fingerprint().testInputs().isPresent()) {
            return before.movedTo(now, Measure.steady(Metric.INSTRUCTIONS)) != 0;
        }
        return !change.hasSameProgram();
    }
}
