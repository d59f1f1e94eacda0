package dev.postage.report.verdict.suite;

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

/** A second run of the same code. A regression shows in every run, so a default limit must break in both. */
public final class Rerun {
    private final Map<MethodKey, TestCost> rows = new HashMap<>();
    private final List<MetricId> metrics;

    /** @param suite all or some of the tests; empty if there was no second run */
    public Rerun(Optional<SuiteCost> suite) {
        suite.filter(SuiteCost::isComplete)
                .ifPresent(again -> again.tests().forEach(row -> rows.put(row.method(), row)));
        metrics = suite.map(SuiteCost::metrics).orElse(List.of());
    }

    /** Waives the default limits that the row kept in the second run, if it ran as often and threw no more. */
    public JudgedTest clear(JudgedTest test) {
        TestCost again = rows.get(test.cost().method());
        if (again == null
                || again.thrown() > test.cost().thrown()
                || again.allRuns().runs() != test.cost().allRuns().runs()) {
            return test;
        }
        JudgedTest second = new JudgedTest(again, test.firstBefore(), test.laterBefore(), List.of());
        return test.waivedIf(check -> keeps(second, check), Waiver.PASSED_RERUN);
    }

    private boolean keeps(JudgedTest second, LimitCheck check) {
        Measure measure = check.limit().measure();
        return metrics.contains(measure.id()) && check.allowed().orElseThrow().permits(second.mean(measure));
    }
}
