package dev.postage.report.verdict.noise;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judging;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AllLocksLimitTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            one more lock,                        false, 1,   2,   2,   true
            one more among very many,             false, 100, 101, 101, false
            locks that follow the timing,         false, 1,   3,   4,   false
            one more that is known to be private, true,  1,   2,   2,   false
            """)
    void limitsAllLocksIfSharedOnesAreNotCounted(
            String story, boolean countsShared, long before, long lowest, long highest, boolean fails)
            throws Exception {
        Cost saved = Samples.cost("shop", locking(before, countsShared));
        Cost now = Samples.cost("shop", locking(lowest, countsShared), locking(highest, countsShared));

        Verdict verdict = Judging.judge(List.of(), saved).judge(now, List.of()).verdict();

        assertThat(verdict).as(story).isInstanceOf(fails ? Verdict.Breach.class : Verdict.Pass.class);
    }

    private static SampleProgram locking(long locks, boolean countsShared) {
        SampleProgram program = consumer(100, 1, 16).metric("locks", locks);
        return countsShared ? program.metric("locks.shared", 0) : program;
    }
}
