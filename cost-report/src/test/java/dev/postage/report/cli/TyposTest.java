package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
            check -baseline main  | unknown option '-baseline'. Did you mean '--baseline'?
            check --no-line       | Did you mean '--no-lines'?
            check --mode fats     | 'fats' is not one of xint, fast. Did you mean 'fast'?
            comapre               | unknown command 'comapre'. Did you mean 'compare'?
            report --json a.json  | unknown option '--json'
            check raw             | 'raw' is not a number of messages. To select a scenario, use --scenario NAME
            """)
    void saysWhatWasMeant(String command, String message) {
        assertThat(error(command)).contains(message).doesNotContain("whole number");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            report reslt.json                  | Did you mean 'result.json'?
            merge reslt.json result.json       | Did you mean 'result.json'?
            bench reslt.json                   | Did you mean 'result.json'?
            read reslt.json                    | Did you mean 'result.json'?
            top reslt.json                     | Did you mean 'result.json'?
            flame --diff a.tre a.tree          | a.tre. Did you mean 'a.tree'?
            check --config postage.yml         | Did you mean 'postage.yaml'?
            check --config key.yaml            | 2:1: unknown key 'senarios' at the top level. Did you mean 'scenarios'?
            check --config schema.yaml         | 1:1: unknown key 'shema' at the top level. Did you mean 'schema'?
            check --scenario shpo              | Did you mean 'shop'?
            check --limit *:cld.objects<=1     | unknown metric 'cld.objects': use cold.objects
            check --limit *:rn.bytes<=1        | unknown metric 'rn.bytes': use run.bytes
            check --baseline mian --jobs 0     | there is no baseline 'mian'. Did you mean 'main'?
            """)
    void suggestsWhatExists(String command, String message) throws IOException {
        Files.createDirectory(folder.resolve("baselines"));
        for (String file : List.of("result.json", "a.tree", "baselines/main.txt")) {
            Files.createFile(folder.resolve(file));
        }
        Files.writeString(
                folder.resolve("postage.yaml"), "schema: 2\nclassPath: .\nscenarios: [{name: shop, main: Shop}]\n");
        Files.writeString(folder.resolve("key.yaml"), "schema: 2\nsenarios: []\n");
        Files.writeString(folder.resolve("schema.yaml"), "shema: 2\n");
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(console.execute(command.split(" ", -1))).isNotZero();
        assertThat(console.err()).containsIgnoringWhitespaces(message);
    }
}
