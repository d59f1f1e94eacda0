package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.FailureKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailureReasonTest {
    @Test
    void prefersTheAgentsErrorToTheAbortMessageOfTheVm() {
        assertThat(FailureReason.of(
                        List.of("postage agent: blocked by the security manager", "FATAL ERROR", "C  [libjli.so]")))
                .isEqualTo("it printed 'postage agent: blocked by the security manager'");
    }

    @Test
    void theLastLineOutsideAStackTraceCounts() {
        assertThat(FailureReason.of(List.of("first", "Exception in main", "\tat app.Main")))
                .isEqualTo("it printed 'Exception in main'");
        assertThat(FailureReason.of(List.of("\tat app.Main"))).isEqualTo("see its output");
        assertThat(FailureReason.ofAgent(List.of("Exception in main"))).isEmpty();
    }

    @Test
    void onlyTheErrorThatEndedTheJvmDecidesTheKind() {
        assertThat(FailureReason.kind(List.of("java.lang.StackOverflowError", "\tat app.Main")))
                .isEqualTo(FailureKind.JVM_LIMIT);
        assertThat(FailureReason.kind(List.of("caught an OutOfMemoryError", "java.io.IOException")))
                .isEqualTo(FailureKind.OTHER);
    }

    @Test
    void aJvmThatDoesNotStartSaysWhy() {
        assertThat(FailureReason.of(List.of(
                        "Unrecognized VM option 'Fast'",
                        "Error: Could not create the Java Virtual Machine.",
                        "Error: A fatal exception has occurred. Program will exit.")))
                .isEqualTo("it printed 'Unrecognized VM option 'Fast''");
    }
}
