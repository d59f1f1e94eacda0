package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Timing decides how much work the JDK does for a benchmark that blocks until another thread answers. */
final class ErraticBenchmarkTest {
    private static final String PARK = "jdk.internal.misc.Unsafe#park";

    /** A benchmark whose work in the JDK differs from one JVM to the next. */
    private static Cost calling(String nativeCall, long own, long... inJdk) throws RunException {
        return cost(
                Scenario.of("blocks", Expectation.OPEN),
                LongStream.of(inJdk)
                        .mapToObj(each -> new SampleProgram()
                                .method("shop.Bench", "asks", "()V", counts(0, 0, 0), counts(own, 0, 0))
                                .method(
                                        "java.util.concurrent.FutureTask",
                                        "get",
                                        "()V",
                                        counts(0, 0, 0),
                                        counts(each, 0, 0))
                                .metric(MetricType.NATIVE_CALLS.key(), 1)
                                .item(nativeCall, 1)
                                .fingerprint(Fingerprint.OPERATIONS, "1"))
                        .toArray(SampleProgram[]::new));
    }

    @Test
    void waivesErraticGrowthInTheJdkIfTheBenchmarkBlocks() throws Exception {
        Judge judge = judge(List.of(), calling(PARK, 100, 8_000, 12_000));

        assertThat(judge.judge(calling(PARK, 100, 30_000, 31_000), List.of()).verdict())
                .isInstanceOf(Verdict.Pass.class);
        assertThat(judge.judge(calling(PARK, 101, 30_000, 31_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void failsErraticGrowthInTheJdkIfTheBenchmarkNeverBlocks() throws Exception {
        String clock = "java.lang.System#nanoTime";
        Judge judge = judge(List.of(), calling(clock, 100, 8_000, 12_000));

        assertThat(judge.judge(calling(clock, 100, 30_000, 31_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void growthInAnErraticCountIsOnlyANotice() throws Exception {
        Judged judged = judge(List.of(), calling(PARK, 100, 80_000, 150_000, 370_000))
                .judge(calling(PARK, 100, 650_000, 700_000), List.of());

        assertThat(TerminalReport.render(Result.of(new Report(List.of(judged), false)), false))
                .contains("The default limit on instructions is waived")
                .endsWith("1 scenario: 1 notice (exit code 0)\n");
    }

    @Test
    void ownLimitsStillFail() throws Exception {
        Judge erratic = judge(List.of(), calling(PARK, 100, 80_000, 150_000, 370_000));

        assertThat(erratic.judge(calling(PARK, 100, 650_000, 700_000), limits("instructions<=+5%"))
                        .verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void growthFarBeyondTheVariationStillFails() throws Exception {
        Judge erratic = judge(List.of(), calling(PARK, 100, 150_000, 160_000, 170_000));

        assertThat(erratic.judge(calling(PARK, 100, 650_000, 700_000), List.of())
                        .verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aSmallVariationWaivesNothing() throws Exception {
        Judge steady = judge(List.of(), calling(PARK, 100, 150_000, 151_000, 152_000));

        assertThat(steady.judge(calling(PARK, 100, 650_000, 700_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
    }
}
