package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TyposTest {
    @TempDir
    private Path folder;

    private String error(String command) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(command.split(" ", -1))).isEqualTo(2);
        return console.err();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "compare",
                "count",
                "check",
                "init",
                "flame",
                "report",
                "report saved.json",
                "read",
                "top",
                "snapshot",
                "bench",
                "profile",
                "upgrade",
                "merge"
            })
    void everyCommandNamesAnUnknownOptionAndNotItsValue(String command) {
        assertThat(error(command + " --hepl main"))
                .startsWith("postage: unknown option '--hepl'. Did you mean '--help'?")
                .doesNotContain("main");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            check --baselin main  | unknown option '--baselin'. Did you mean '--baseline'?
            report --baselin=main | unknown option '--baselin'. Did you mean '--baseline'?
            report result.jsno    | result.jsno
            comapre               | unknown command 'comapre'. Did you mean 'compare'?
            check raw             | 'raw' is not a number of messages. To select a scenario, use --scenario NAME
            """)
    void saysWhatWasMeant(String command, String message) {
        assertThat(error(command)).contains(message).doesNotContain("whole number");
    }
}
