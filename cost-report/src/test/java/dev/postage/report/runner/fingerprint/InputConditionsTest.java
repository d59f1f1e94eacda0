package dev.postage.report.runner.fingerprint;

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

    /** Of a value that was set here nothing is kept: it may be a password. */
    @Test
    void conditionsTellInputsApartAndShowNone() throws Exception {
        assertThat(InputConditions.of(program(Optional.empty()))).isEmpty();
        Files.writeString(folder.resolve("orders"), "two teas\n");
        assertThat(InputConditions.of(program(Optional.of("orders"), "SHOP", "MODE=fast", "ROWS={n}")))
                .isEqualTo(Map.of(
                        "input.environment",
                        "MODE=" + ShortDigest.of("fast") + " ROWS=" + ShortDigest.of("{n}") + " SHOP",
                        "input.standard",
                        ShortDigest.of("two teas\n")));
        assertThat(InputConditions.of(program(Optional.of("orders-{n}"))))
                .isEqualTo(Map.of("input.standard", "a file for each run"));
        assertThat(ShortDigest.of("fast")).matches("[0-9a-f]{12}").isNotEqualTo(ShortDigest.of("slow"));
    }

    private Program program(Optional<String> standardInput, String... variables) {
        return new Program(List.of("app.Main"), folder, Inputs.of(List.of(variables), standardInput));
    }
}
