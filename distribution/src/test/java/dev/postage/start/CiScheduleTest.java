package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which lanes {@code .ci/schedule} leaves out on a slow machine. */
@Tag("ci")
final class CiScheduleTest {
    private static final String SCRIPT = """
            source ../.ci/schedule
            budget_s=1000
            usual_s=([build]=100 [agent]=500 [examples]=200 [main-job]=50 [proof]=50)
            fits "$@"
            """;

    @ParameterizedTest
    @CsvSource({
        "100 passed, examples, 700, true",
        "100 passed, examples, 701, false",
        "300 passed, examples, 100, true",
        "300 passed, examples, 101, false",
        "900 FAILED, examples, 700, true",
        "300 passed, agent, 5000, true",
        "300 passed, main-job, 5000, true",
        "300 passed, new-module, 5000, true"
    })
    void leavesOutOnlyAnOptionalLaneThatWouldEndTooLate(
            String build, String lane, String nowS, boolean runs, @TempDir Path results)
            throws IOException, InterruptedException {
        Files.writeString(results.resolve("build.result"), "0 " + build + "\n");
        Process bash = new ProcessBuilder("bash", "-euc", SCRIPT, "bash", lane, nowS, results.toString()).start();
        assertThat(bash.getErrorStream()).isEmpty();
        assertThat(bash.waitFor()).isEqualTo(runs ? 0 : 1);
    }
}
