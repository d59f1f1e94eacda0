package dev.postage.report.verdict;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.TestCost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test or listener with its checked limits.
 *
 * @param cost what it costs
 * @param firstBefore the entry for its first runs in a comparable baseline
 * @param laterBefore the entry for its later runs in a comparable baseline
 * @param checks the limits of the command line that match it, then the default limits
 */
public record JudgedTest(
        TestCost cost, Optional<Recorded> firstBefore, Optional<Recorded> laterBefore, List<LimitCheck> checks) {

    /** Looks the test up in the baseline, without checking anything yet. */
    static JudgedTest unchecked(TestCost cost, Optional<BaselineFile> comparable) {
        return new JudgedTest(
                cost,
                comparable.flatMap(file -> SuiteBaseline.find(file, cost, Phase.COLD)),
                comparable.flatMap(file -> SuiteBaseline.find(file, cost, Phase.STEADY)),
                List.of());
    }

    /** The baseline's entry for a limit on this phase. First runs are only ever compared with first runs. */
    Optional<Recorded> before(Phase phase) {
        return cost.available(phase) == Phase.COLD ? firstBefore : laterBefore;
    }

    JudgedTest checked(List<Limit> limits) {
        List<LimitCheck> checked = limits.stream()
                .map(limit ->
                        LimitChecker.check(limit, cost, before(limit.measure().phase())))
                .toList();
        return new JudgedTest(cost, firstBefore, laterBefore, checked);
    }

    /** The metrics whose growth is limited but which the test's entry in the baseline did not measure. */
    Stream<MetricId> missingInBaseline() {
        return checks.stream()
                .filter(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED)
                .map(check -> check.limit().measure())
                .filter(measure -> before(measure.phase()).isPresent())
                .map(Measure::id);
    }
}
