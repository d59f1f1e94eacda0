package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.runs.Operations;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A benchmark that spins until another thread answers runs as many instructions as the machine's load decides. Older baselines allow for that. */
final class ErraticBenchmarkTest {
    private static final String PARK = "jdk.internal.misc.Unsafe#park";

    private static Cost benchmark(long objects, long... instructions) throws RunException {
        return cost(
                Scenario.of("spins", Expectation.OPEN),
                LongStream.of(instructions)
                        .mapToObj(each -> consumer(each, objects, 16).fingerprint(Operations.PER_DELIVERY, "1"))
                        .toArray(SampleProgram[]::new));
    }

    /** A benchmark that has been checked for spinning, and whose work in the JDK differs from one JVM to the next. */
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
                                .fingerprint(Operations.PER_DELIVERY, "1")
                                .fingerprint(Operations.SPIN_CHECKED, "true"))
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
        Judged judged = judge(List.of(), benchmark(1, 80_000, 150_000, 370_000))
                .judge(benchmark(1, 650_000, 700_000), List.of());

        assertThat(TerminalReport.render(ReportDocument.of(new Report(List.of(judged), false)), false))
                .contains("The default limit on instructions is waived")
                .endsWith("1 scenario: 1 notice (exit code 0)\n");
    }

    @Test
    void failsErraticGrowthIfTheBaselineWasCheckedForSpinning() throws Exception {
        Cost saved = cost(
                Scenario.of("spins", Expectation.OPEN),
                LongStream.of(80_000, 150_000, 370_000)
                        .mapToObj(each -> consumer(each, 1, 16)
                                .fingerprint(Operations.PER_DELIVERY, "1")
                                .fingerprint(Operations.SPIN_CHECKED, "true"))
                        .toArray(SampleProgram[]::new));

        assertThat(judge(List.of(), saved)
                        .judge(benchmark(1, 750_000, 800_000), List.of())
                        .verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void stableCountsAndOwnLimitsStillFail() throws Exception {
        Judge erratic = judge(List.of(), benchmark(1, 80_000, 150_000, 370_000));

        assertThat(erratic.judge(benchmark(2, 650_000, 700_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
        assertThat(erratic.judge(benchmark(1, 650_000, 700_000), limits("instructions<=+5%"))
                        .verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void growthFarBeyondTheVariationStillFails() throws Exception {
        Judge erratic = judge(List.of(), benchmark(1, 150_000, 160_000, 170_000));

        assertThat(erratic.judge(benchmark(1, 650_000, 700_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aSmallVariationWaivesNothing() throws Exception {
        Judge steady = judge(List.of(), benchmark(1, 150_000, 151_000, 152_000));

        assertThat(steady.judge(benchmark(1, 650_000, 700_000), List.of()).verdict())
                .isInstanceOf(Verdict.Breach.class);
    }
}
