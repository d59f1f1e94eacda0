package dev.postage.report.verdict.suite;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Lack;
import dev.postage.report.verdict.change.ChangeReach;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what a saved baseline would need to show all growth in a run. Rows are still judged on what it has. */
public final class BaselineLacks {
    private final SavedSuite baseline;
    private final SuiteCost suite;
    private final Set<Lack> lacks = EnumSet.noneOf(Lack.class);

    private BaselineLacks(SavedSuite baseline, SuiteCost suite) {
        this.baseline = baseline;
        this.suite = suite;
    }

    /** Empty if the baseline has all that it needs, or if it proves that nothing has changed. */
    public static Set<Lack> of(SavedSuite baseline, SuiteCost suite) {
        return new BaselineLacks(baseline, suite).find();
    }

    private Set<Lack> find() {
        MainResources resources = suite.code().files().resources();
        addIf(
                Lack.RESOURCES,
                !resources.digests().isEmpty()
                        && !baseline.code().inventory().resources().listed());
        List<CodeChange> changes = CodeDiff.between(baseline.code(), suite.code());
        boolean unchanged = lacks.isEmpty()
                && baseline.code().inventory().complete()
                && changes.isEmpty()
                && baseline.changedResources(suite).isEmpty();
        if (unchanged) {
            return lacks;
        }
        // only a run of nearly all tests can save these totals
        addIf(
                Lack.OUTSIDE_WORK,
                suite.outside().isPresent() && baseline.outside().isEmpty() && baseline.isMostlyIn(suite));
        addIf(Lack.METHOD_COSTS, baseline.lacksMethodCosts(suite));
        ChangeReach reach = new ChangeReach(changes, suite.code(), suite.methodCosts(), /* anySetUp= */ true);
        for (TestCost row : suite.tests()) {
            Optional<SavedSuite.Entry> entry = baseline.findAsWritten(row, Phase.COLD);
            if (entry.isPresent()) {
                inspect(entry.get(), row);
            } else if (row.isSetUp()) {
                addIf(
                        Lack.SET_UP,
                        meetsOnlyMainChanges(reach, row) && !runsNewTestCode(row) && preparesKnownTests(row));
            }
        }
        return lacks;
    }

    private void inspect(SavedSuite.Entry entry, TestCost row) {
        addIf(Lack.ONE_TIME_WORK, row.details().isPresent() && entry.details().isEmpty());
        addIf(Lack.SCAFFOLDING, row.whole().isPresent() && entry.scaffolding().isEmpty());
        addIf(Lack.OTHER_THREADS, row.row().handsOver() && lacksHandedOver(row));
        addIf(Lack.TEST_DATA, baseline.testData().hasUnknownSources(row, suite));
        for (DefaultLimit limit : SuiteLimits.failing(row, suite.metrics())) {
            MetricId metric = limit.metric();
            boolean known = entry.costs().figures().metrics().contains(metric);
            addIf(Lack.METRICS, !known && metric.of(row.ownInAllRuns()) > 0);
        }
    }

    private boolean lacksHandedOver(TestCost row) {
        return row.row().isRequest()
                ? JudgedTest.unchecked(row, Optional.of(baseline)).entryLacksHandedOver()
                : row.ownThread().isPresent() && baseline.hasOwnThreadOnly(row);
    }

    /**
     * Whether a set-up method runs changes, all of them in the main code. A set-up method that is new or edited would
     * not be compared with any baseline.
     */
    private static boolean meetsOnlyMainChanges(ChangeReach reach, TestCost setUp) {
        Set<CodeChange> reached = reach.of(setUp).keySet();
        return !reached.isEmpty() && reached.stream().noneMatch(CodeChange::ofTests);
    }

    private boolean runsNewTestCode(TestCost setUp) {
        for (CompiledClass type : suite.code().files().loaded()) {
            if (type.ofTests() && !baseline.code().knows(type.name()) && runs(setUp, type)) {
                return true;
            }
        }
        return false;
    }

    private static boolean runs(TestCost row, CompiledClass type) {
        return row.details().stream()
                .flatMap(details -> details.uses().stream())
                .anyMatch(use -> use.code().className().equals(type.name()));
    }

    private boolean preparesKnownTests(TestCost setUp) {
        return suite.tests().stream()
                .filter(setUp::prepares)
                .anyMatch(test -> baseline.findAsWritten(test, Phase.COLD).isPresent());
    }

    private void addIf(Lack lack, boolean applies) {
        if (applies) {
            lacks.add(lack);
        }
    }
}
