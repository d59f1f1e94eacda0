package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.FailureKind;
import dev.postage.report.runs.RunException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BenchmarkOutcomeTest {
    /** The words of several kinds of failure, none of which may matter. */
    private static final String REASON = "it spins while it waits for another thread, but counted a StackOverflowError";

    @ParameterizedTest
    @CsvSource({
        "measured, measured, COMPARED, true",
        "measured, OTHER, COMPARED, true",
        "measured, SPINNING, COMPARED, true",
        "absent, measured, NEW, true",
        "absent, OTHER, NEW, true",
        "absent, SPINNING, SPINS, false",
        "SPINNING, SPINNING, SPINS, false",
        "SPINNING, measured, SPUN_AT_BASE, true",
        "SPINNING, OTHER, SPUN_AT_BASE, true",
        "JVM_LIMIT, measured, REPAIRED, true",
        "OTHER, OTHER, STILL_FAILS, false",
        "OTHER, SPINNING, STILL_FAILS, false",
        "JVM_LIMIT, TIME_LIMIT, STILL_FAILS, false",
        "OTHER, JVM_LIMIT, POSSIBLY_WRONG_JVM, true",
        "OTHER, WRONG_DELIVERIES, POSSIBLY_WRONG_JVM, true"
    })
    void theKindsOfFailureDecide(String before, String now, BenchmarkOutcome outcome, boolean counts)
            throws RunException {
        Optional<ScenarioResult> old = before.equals("absent") ? Optional.empty() : Optional.of(result(before));

        assertThat(BenchmarkOutcome.of(old, result(now))).isEqualTo(outcome);
        assertThat(outcome.counts()).isEqualTo(counts);
    }

    private static ScenarioResult result(String kind) throws RunException {
        return kind.equals("measured")
                ? Judge.withoutBaseline().judge(cost("fills", consumer(1, 1, 16)), List.of())
                : new Failed("fills", REASON, FailureKind.valueOf(kind));
    }
}
