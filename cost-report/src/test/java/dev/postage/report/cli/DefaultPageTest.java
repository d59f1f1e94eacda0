package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DefaultPageTest extends ReadCommandFixture {
    private static final String RESULT =
            Path.of("src/test/resources/suite/requests.json").toAbsolutePath().toString();

    @ParameterizedTest
    @ValueSource(strings = {"flame", "profile", "report"})
    void keepsAFileOfTheUsersThatHasTheDefaultName(String command) throws IOException {
        Path page = Files.writeString(folder.resolve(command + ".html"), "<h1>Mine</h1>");

        assertThat(run(2, command, RESULT).err()).contains(command + ".html exists, and Postage did not write it");
        assertThat(page).hasContent("<h1>Mine</h1>");
    }

    @Test
    void replacesAFileThatIsNamedOrThatPostageWrote() throws IOException {
        Files.writeString(folder.resolve("report.html"), "<h1>Mine</h1>");

        run(0, "report", RESULT, "-o", "report.html");
        assertThat(run(0, "report", RESULT).err()).contains("Wrote report.html");
    }
}
