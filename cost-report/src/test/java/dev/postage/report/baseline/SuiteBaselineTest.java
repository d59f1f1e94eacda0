package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.runs.Counts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How files of the first format of {@code postage read} are converted. */
final class SuiteBaselineTest {
    private static final String TEXT = """
            postage tests 1
            # other.agents =\s
            # unit = instructions
            first 1 7 1 16 E.handle(I)V
            later 19 133 19 1105 E.handle(I)V
            first 2 9 0 0 E.a \\\\ $1\\n()V
            """;

    @TempDir
    private Path folder;

    private BaselineFile read(String text) throws IOException {
        Files.writeString(folder.resolve("main.tests"), text);
        return new SuiteBaseline(new Baselines(folder), "main")
                .read()
                .orElseThrow()
                .file();
    }

    @Test
    void keepsNamesTotalsAndConditionsAndGetsTodaysLimits() throws IOException {
        Map<String, Recorded> entries = read(TEXT).scenarios();

        assertThat(entries).containsOnlyKeys("E.handle(I)V first", "E.handle(I)V later", "E.a \\ $1\n()V first");
        Recorded later = entries.get("E.handle(I)V later");
        assertThat(later.figures().messages()).isEqualTo(19);
        assertThat(later.figures().steady()).isEqualTo(new Counts(133, 19, 1105));
        assertThat(later.fingerprint().entries()).isEqualTo(Map.of("other.agents", "", "unit", "instructions"));
        assertThat(later.defaultLimits())
                .map(DefaultLimit::text)
                .containsExactly("instructions<=+5%", "objects<=+0%", "bytes<=+10%+256");
        assertThat(entries.get("E.handle(I)V first").defaultLimits())
                .map(DefaultLimit::text)
                .containsExactly("instructions<=+5%", "objects<=+5%", "bytes<=+10%+256");
    }

    @Test
    void toleratesWhatEditorsDoToWhiteSpace() throws IOException {
        BaselineFile baseline = read(TEXT);

        assertThat(read(TEXT.replaceAll(" +\n", "\n"))).isEqualTo(baseline);
        assertThat(read(TEXT.replace("\n", "  \r\n") + "   \r\n")).isEqualTo(baseline);
    }

    @Test
    void namesADamagedLine() {
        assertThatThrownBy(() -> read(TEXT + "later 19 many 19 1104 E.handle(I)V\n"))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("main.tests:7", "'later 19 many 19 1104 E.handle(I)V' is not");
    }
}
