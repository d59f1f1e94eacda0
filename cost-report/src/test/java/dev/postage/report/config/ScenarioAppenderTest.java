package dev.postage.report.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScenarioAppenderTest {
    private static final List<String> ENTRY = List.of("- name: new", "  jar: postage.yaml", "  arguments: ['{n}']");
    private static final String START = """
            # ours
            schema: 2
            scenarios:
            - name: old  # the first
              jar: postage.yaml
              arguments: ['{n}']
              # about the first
            """;
    private static final String END = """

            # about the jobs
            jobs: 1
            """;
    private static final String EXPECTED = START + String.join("\n", ENTRY) + "\n" + END;

    @TempDir
    private Path folder;

    @Test
    void eachCommentStaysWithWhatItDescribes() throws Exception {
        assertThat(add(START + END)).isEqualTo(EXPECTED);
    }

    @Test
    void aFileFromWindowsKeepsItsLineBreaks() throws Exception {
        assertThat(add("\uFEFF" + (START + END).replace("\n", "\r\n"))).isEqualTo(EXPECTED.replace("\n", "\r\n"));
    }

    @Test
    void theLastLineNeedsNoLineBreak() throws Exception {
        assertThat(add(START.strip())).isEqualTo(START + String.join("\n", ENTRY) + "\n");
    }

    @Test
    void theOtherScenariosKeepTheirNumberOfMessages() throws Exception {
        String sized = START.replace("['{n}']", "['{n}', '{size}']\n  sizes: [1, 2, 3, 4]");

        assertThat(add(sized)).startsWith("# ours\nmessages: 200\nschema: 2\n");
    }

    @Test
    void aListInBracketsIsRefused() {
        assertThatThrownBy(() -> add("schema: 2\nscenarios: [{name: old, jar: postage.yaml, arguments: ['{n}']}]"))
                .hasMessageContaining("Add this one by hand");
    }

    private String add(String text) throws Exception {
        return ScenarioAppender.of(Files.writeString(folder.resolve("postage.yaml"), text))
                .with(ENTRY);
    }
}
