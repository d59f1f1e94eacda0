package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.files.SecretMask;
import dev.postage.report.launch.process.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InputHintTest {
    private static final TreeMap<String, String> ENVIRONMENT = new TreeMap<>(Map.of("PATH", "/bin", "TZ", "UTC"));

    private static String hint(Optional<Path> input, String line) {
        return InputHint.of(
                new Command(List.of("java"), ENVIRONMENT, Path.of(""), input, SecretMask.URLS), List.of(line));
    }

    @Test
    void listsTheProgramsInputsAndHowToPassMore() {
        assertThat(hint(Optional.empty(), "no shop"))
                .isEqualTo(
                        ". The program was given only the environment variables PATH, TZ and no standard input. If it"
                                + " needs more, use --env and --stdin, or 'env' and 'stdin' in postage.yaml");
        assertThat(hint(Optional.of(Path.of("orders")), "no shop"))
                .isEqualTo(
                        ". The program was given only the environment variables PATH, TZ. If it needs more, use --env"
                                + " and --stdin, or 'env' and 'stdin' in postage.yaml");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Error: Could not find or load main class app.Mian",
                "Exception in thread \"main\" java.lang.OutOfMemoryError: Java heap space",
                "postage agent: blocked by the security manager"
            })
    void givesNoHintIfTheFailureHasAnotherCause(String line) {
        assertThat(hint(Optional.empty(), line)).isEmpty();
    }
}
