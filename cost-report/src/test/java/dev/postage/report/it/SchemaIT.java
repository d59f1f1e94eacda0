package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The same scenarios under both schemas of a configuration. */
@Tag("ci")
final class SchemaIT {
    private static final String SCENARIOS =
            """
            messages: 4
            classPath: %1$s
            scenarios:
              - {name: chance, main: %2$s, arguments: [chance, 1, "{n}"], delivery: %2$s#handle}
              - {name: below, main: %2$s, arguments: [10, 2, "{n}"], inside: %2$s#handle}
              - {name: even, main: %2$s, arguments: [10, 2, "{n}"], delivery: %2$s#handle, default: false}
            """.formatted(Path.of("target", "test-classes").toAbsolutePath(), Effort.class.getName());

    @TempDir
    private Path folder;

    /** With one job, because a scenario that varies beside another one would be measured again on its own. */
    private CommandLineRun bench(int schema, String... options) throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), "schema: " + schema + "\n" + SCENARIOS);
        return CommandLineRun.of(
                folder,
                Stream.concat(
                                Stream.of("bench-code", "--jobs=1", "--no-lines", "--json", "result.json"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private List<String> found(String pointer) throws IOException {
        JsonNode report =
                new ObjectMapper().readTree(folder.resolve("result.json").toFile());
        return Stream.of(0, 1)
                .map(index -> report.at("/scenarios/" + index + pointer).asString())
                .toList();
    }

    /** The method has 117 instructions with ten steps and two blocks, and the loop that calls it is left out. */
    @Test
    void whatVariesIsNotExactInTheFirstAndHasASpreadInTheSecond() throws Exception {
        bench(1).ends(4);
        assertThat(found("/verdict")).containsExactly("not-exact", "not-checked");
        assertThat(found("/steady/instructions/difference")).endsWith("468");
        assertThat(bench(2).ends(0).out()).containsPattern("chance .* varies by .*% +counted");
        assertThat(found("/verdict")).containsExactly("not-checked", "not-checked");
        assertThat(found("/exact")).containsExactly("false", "true");
        assertThat(found("/steady/instructions/difference")).endsWith("468");
        assertThat(found("/steady/blocks/difference")).containsExactly("4", "8");
    }

    @Test
    void aBaselineOfTheFirstHoldsInTheSecond() throws Exception {
        bench(1, "--scenario", "even", "--save-baseline", "main").ends(0);
        bench(2, "--scenario", "even", "--baseline", "main").ends(0);
    }
}
