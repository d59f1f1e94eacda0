package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.process.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InputsTest {
    @TempDir
    private Path folder;

    private Program program(Optional<String> standardInput, String... variables) {
        return new Program(List.of("app.Main"), folder, Inputs.of(List.of(variables), standardInput));
    }

    @Test
    void variablesWithoutAValueAreInherited() throws Exception {
        Command command = JvmCommands.of(
                new JavaHome(Path.of("/jdk"), 17),
                program(Optional.empty(), "SHOP", "MODE=a=b", "EMPTY=", "TZ=CET"),
                new TreeMap<>(Map.of("TZ", "UTC", "PATH", "/bin")),
                Map.of("SHOP", "corner", "MODE", "other", "TOKEN", "secret"));
        assertThat(command.environment())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("SHOP", "corner", "MODE", "a=b", "EMPTY", "", "TZ", "CET", "PATH", "/bin"));
        assertThat(command.input()).isEmpty();
    }

    @Test
    void reportsMissingInputsByName() throws Exception {
        assertThatThrownBy(() -> program(Optional.empty(), "SHOP").inputs().environment(Map.of()))
                .hasMessage("the environment variable SHOP is not set. Export it, or write" + " SHOP=VALUE");
        assertThatThrownBy(() -> program(Optional.of("orders")).inputs().file(folder))
                .hasMessage(
                        "cannot use orders as standard input: it must be an existing regular file, so that every run"
                                + " can read it");
        Files.createDirectory(folder.resolve("orders"));
        assertThatThrownBy(() -> program(Optional.of("orders")).inputs().file(folder))
                .isInstanceOf(LaunchException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> program(Optional.empty(), "=x"));
    }

    @Test
    void placeholdersAreFilled() throws Exception {
        Program program = program(Optional.of("orders-{n}"), "ROWS={n}");
        assertThat(program.mentions("{n}")).isTrue();
        assertThat(program.mentions("{queue}")).isFalse();
        Path file = Files.createFile(folder.resolve("orders-20"));
        Inputs filled = program.filled(Map.of("{n}", "20")).inputs();
        assertThat(filled.file(folder)).contains(file);
        assertThat(filled.environment(Map.of())).isEqualTo(Map.of("ROWS", "20"));
    }
}
