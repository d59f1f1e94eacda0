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
        assertThat(FailureReason.line(List.of("first", "Exception in main", "\tat app.Main")))
                .contains("Exception in main");
        assertThat(FailureReason.line(List.of("\tat app.Main"))).isEmpty();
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
        assertThat(FailureReason.line(List.of(
                        "Unrecognized VM option 'Fast'",
                        "Error: Could not create the Java Virtual Machine.",
                        "Error: A fatal exception has occurred. Program will exit.")))
                .contains("Unrecognized VM option 'Fast'");
    }

    @Test
    void aReasonHasOnlyTheClassOfTheRootCause() {
        assertThat(FailureReason.of(List.of(
                        "Exception in thread \"secret\" java.lang.IllegalStateException: secret",
                        "\tat app.Main",
                        "Caused by: org.h2.Jdbc$SyntaxException: secret.InnerException: secret",
                        "select 'secret'")))
                .isEqualTo("it reported org.h2.Jdbc$SyntaxException; see its output in the log");
        assertThat(FailureReason.of(List.of("secret", "Error: secret"))).isEqualTo("see its output in the log");
    }
}
