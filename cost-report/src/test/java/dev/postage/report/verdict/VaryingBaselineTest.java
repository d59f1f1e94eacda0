package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static dev.postage.report.verdict.Judging.outcomes;
import static dev.postage.report.verdict.LimitCheck.Outcome.BROKEN;
import static dev.postage.report.verdict.LimitCheck.Outcome.HELD;
import static dev.postage.report.verdict.LimitCheck.Outcome.UNCHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.Result;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.SampleProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scenario that is declared to vary fails on growth beyond its spread, or says that nothing was checked. */
final class VaryingBaselineTest {
    private static final Scenario VARYING = Scenario.of("raw", Expectation.VARIES);

    private static Cost withObjects(long... objects) throws RunException {
        return cost(
                VARYING,
                LongStream.of(objects).mapToObj(each -> consumer(100, each, 16)).toArray(SampleProgram[]::new));
    }

    @Test
    void onlyGrowthBeyondTheSpreadBreaksTheDefaultLimits(@TempDir Path folder) throws Exception {
        Baselines baselines = new Baselines(folder);
        baselines.write(
                BaselineFile.of("main", List.of(withObjects(10, 12, 11))).strict());
        Judge judge = new Judge(Optional.of(baselines.read("main")), List.of());

        assertThat(judge.needsSpread()).isTrue();
        assertThat(outcomes(judge.judge(withObjects(14, 14, 15), List.of()))).containsExactly(HELD, HELD, HELD);
        assertThat(outcomes(judge.judge(withObjects(15, 15, 16), List.of()))).containsExactly(HELD, BROKEN, HELD);
        assertThat(outcomes(judge.judge(withObjects(11, 40, 90), List.of()))).containsExactly(HELD, HELD, HELD);
    }

    @Test
    void renewingASingleMeasurementAddsTheSpreadEvenIfNothingChanged() throws Exception {
        BaselineFile renewed = BaselineFile.of("main", List.of(withObjects(10, 10, 10)))
                .keeping(BaselineFile.of("main", List.of(withObjects(10))));

        assertThat(outcomes(
                        new Judge(Optional.of(renewed.strict()), List.of()).judge(withObjects(11, 11, 11), List.of())))
                .containsExactly(HELD, BROKEN, HELD);
    }

    @Test
    void aBaselineWithoutASpreadIsNotComparable() throws Exception {
        Judged judged = judge(List.of(), withObjects(10)).judge(withObjects(14), List.of());

        assertThat(outcomes(judged)).containsExactly(UNCHECKED, UNCHECKED, UNCHECKED);
        assertThat(judged.verdict()).isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void aScenarioThatTheBaseCommitLacksIsNotCalledAPass() throws Exception {
        Judged judged = judge(List.of()).judge(withObjects(14), Limit.withDefaults(limits("blocks<=+1%")));

        assertThat(TerminalReport.render(Result.of(new Report(List.of(judged), false)), false))
                .contains("raw was NOT CHECKED against 1 limit and 2 default limits on growth")
                .endsWith("1 scenario: 1 cannot tell (not checked) (exit code 0)\n");
    }

    @Test
    void aLimitOnGrowthWithoutABaselineIsNotCalledAPass() throws Exception {
        Judged judged = judge(List.of()).judge(withObjects(14), limits("blocks<=+0%"));

        assertThat(TerminalReport.render(Result.of(new Report(List.of(judged), false)), false))
                .contains("raw was NOT CHECKED against 1 limit on growth, because there is no baseline")
                .endsWith("1 scenario: 1 cannot tell (not checked) (exit code 0)\n");
    }
}
