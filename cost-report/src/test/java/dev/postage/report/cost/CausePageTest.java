package dev.postage.report.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CausePageTest {
    private static final Path PAGE = Path.of("..", "docs", "not-exact.md");

    /** As reports print them. */
    @Test
    void theManualGivesAdviceForEveryCause() throws Exception {
        String table = Stream.of(Cause.values())
                .map(cause -> "| " + cause.label() + " | " + cause.remedy() + " |\n")
                .collect(Collectors.joining());
        assertThat(Files.readString(PAGE)).contains("| cause | what to do |\n|---|---|\n" + table);
    }
}
