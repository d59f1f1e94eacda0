package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InputConditionsTest {
    @TempDir
    private Path folder;

    @Test
    void recordsNamesHarmlessValuesAndTheNumberOfLines() throws Exception {
        assertThat(InputConditions.of(program(Optional.empty()))).isEmpty();
        Files.writeString(folder.resolve("orders"), "two teas\n");
        assertThat(InputConditions.of(program(Optional.of("orders"), "SHOP", "MODE=fast", "ROWS={n}", "USER=made up")))
                .isEqualTo(Map.of("input.environment", "MODE=fast ROWS={n} SHOP USER=***", "input.standard", "1 line"));
        assertThat(InputConditions.of(program(Optional.of("orders-{n}"))))
                .isEqualTo(Map.of("input.standard", "a file for each run"));
        Files.write(folder.resolve("key"), new byte[] {-1, 10, -1});
        assertThat(InputConditions.of(program(Optional.of("key")))).isEqualTo(Map.of("input.standard", "***"));
    }

    private Program program(Optional<String> standardInput, String... variables) {
        return new Program(List.of("app.Main"), folder, Inputs.of(List.of(variables), standardInput));
    }
}
