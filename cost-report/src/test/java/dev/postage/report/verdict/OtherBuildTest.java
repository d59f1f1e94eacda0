package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.SampleProgram;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A baseline of Java 17.0.15 and a run with an update. A message cost 43,445 instructions then, 1,000 of them in the JDK, of
 * which 5 % are 2,172.
 */
final class OtherBuildTest {
    private static SampleProgram before() {
        return program(100, 1_000, "17.0.15+6");
    }

    private static SampleProgram update(long handler, long jdk) {
        return program(handler, jdk, "17.0.16+8").fingerprint("java.vendor", "Eclipse Adoptium");
    }

    private static SampleProgram program(long handler, long jdk, String version) {
        return consumer(handler, 1, 16)
                .method("java.util.HashMap", "hash", "()I", counts(0, 0, 0), counts(jdk, 0, 0))
                .fingerprint("java.runtime.version", version)
                .fingerprint("java.vendor", "Debian")
                .fingerprint("program.digest", "handler " + handler)
                .fingerprint("jvm.flags", "-Xbatch -XX:DisableIntrinsic=345-names-" + version.length() + " -Xss4m");
    }

    private static Verdict verdict(SampleProgram now, String... limits) throws Exception {
        return judge(List.of(), cost("raw", before()))
                .judge(cost("raw", now), limits(limits))
                .verdict();
    }

    @Test
    void checksLimitsNormallyIfTheJdkCostsTheSame() throws Exception {
        assertThat(verdict(update(100, 1_000))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(update(2_000, 1_000))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(update(3_000, 1_000))).isInstanceOf(Verdict.Breach.class);
    }

    /** 2,000 more would be within 5 %, and 2,300 would not, whatever the sum with the JDK's 500 less is. */
    @Test
    void aBetterJdkHidesNoGrowth() throws Exception {
        assertThat(verdict(update(2_100, 500))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(update(2_400, 500))).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(update(9_000, 500))).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void doesNotBlameTheProgramForACostlierJdk() throws Exception {
        assertThat(verdict(update(100, 5_000))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(update(100, 5_000), "instructions<=40000")).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void cannotTellWithoutLinesIfBothTheProgramAndTheJdkCostMore() throws Exception {
        assertThat(verdict(update(1_600, 2_000))).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(update(1_600, 2_000), "instructions<=50000")).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(update(1_600, 2_000), "blocks<=200")).isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void aLowerCostOnAnotherBuildIsNotAnImprovement() throws Exception {
        assertThat(verdict(update(100, 900))).isEqualTo(new Verdict.Pass());
    }

    @Test
    void wholeRunsAreNotCompared() throws Exception {
        assertThat(verdict(update(100, 1_000), "cold.blocks<=+5%")).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(update(100, 1_000), "cold.blocks<=+5%", "cold.blocks<=10000"))
                .isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void anotherReleaseOrOtherFlagsAreNotCompared() throws Exception {
        assertThat(verdict(program(100, 1_000, "25.0.3+9"))).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(update(100, 1_000).fingerprint("jvm.flags", "-Xbatch")))
                .isInstanceOf(Verdict.NotComparable.class);
    }
}
