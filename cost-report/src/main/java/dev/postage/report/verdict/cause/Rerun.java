package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Waiver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A second run of some or all rows. A regression shows in every run, so a default limit must break in both. */
public final class Rerun {
    /** There was no second run. */
    public static final Rerun NONE = new Rerun(Optional.empty(), Optional.empty(), false);

    private final Map<MethodKey, TestCost> rows = new HashMap<>();
    private final List<MetricId> metrics;
    private final Optional<SavedSuite> base;
    private final boolean tried;

    private Rerun(Optional<SuiteCost> now, Optional<SavedSuite> base, boolean tried) {
        now.filter(SuiteCost::isComplete).ifPresent(again -> again.tests().forEach(row -> rows.put(row.method(), row)));
        this.metrics = now.map(SuiteCost::metrics).orElse(List.of());
        this.base = base;
        this.tried = tried;
    }

    /** A second run of today's code, which is compared with the same baseline. */
    public static Rerun of(SuiteCost now) {
        return new Rerun(Optional.of(now), Optional.empty(), true);
    }

    /** A second run at both commits. It covers no row if either is empty, because it has failed. */
    public static Rerun ofBoth(Optional<SuiteCost> now, Optional<SavedSuite> base) {
        return new Rerun(base.isPresent() ? now : Optional.empty(), base, true);
    }

    /** Waives the default limits that the row kept in the second run. */
    public JudgedTest clear(JudgedTest test) {
        return second(test)
                .map(second -> test.waivedIf(check -> keeps(second, check), Waiver.PASSED_RERUN))
                .orElse(test);
    }

    /** Whether each of these rows ran again, and broke all the same limits. */
    public boolean confirms(List<JudgedTest> tests) {
        return tests.stream()
                .allMatch(test -> covers(test) && clear(test).checks().equals(test.checks()));
    }

    boolean wasTried() {
        return tried;
    }

    /** Whether the row ran again, as often on both sides and without further exceptions. */
    public boolean covers(JudgedTest test) {
        return second(test).isPresent();
    }

    private Optional<JudgedTest> second(JudgedTest test) {
        Optional<TestCost> again = Optional.ofNullable(rows.get(test.cost().method()))
                .filter(row -> row.thrown() <= test.cost().thrown());
        if (base.isPresent()) {
            return again.filter(row -> !base.get().isRepaired(row))
                    .filter(row -> row.row().isRequest()
                            || row.allRuns().runs() == test.cost().allRuns().runs())
                    .map(row -> JudgedTest.unchecked(row, base))
                    .filter(row -> row.runsBefore() == row.cost().allRuns().runs());
        }
        return again.filter(row -> row.allRuns().runs() == test.cost().allRuns().runs())
                .map(row -> new JudgedTest(row, test.firstBefore(), test.laterBefore(), List.of()));
    }

    /** Among other tests, a test pays for other caches on both sides. So only the amount of its growth is compared. */
    private boolean keeps(JudgedTest second, LimitCheck check) {
        Measure measure = check.limit().measure();
        if (!metrics.contains(measure.id())) {
            return false;
        }
        return base.isEmpty()
                ? check.allowed().orElseThrow().permits(second.mean(measure))
                : second.meanBefore(measure)
                        .filter(before -> OwnGrowth.value(second.mean(measure)) - OwnGrowth.value(before)
                                <= OwnGrowth.allowedGrowth(check))
                        .isPresent();
    }
}
