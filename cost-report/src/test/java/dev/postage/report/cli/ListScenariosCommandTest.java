package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ListScenariosCommandTest {
    @Test
    void marksScenariosThatUseMoreThanTheClassPath(@TempDir Path folder) throws Exception {
        Files.createFile(folder.resolve("app.jar"));
        Files.createFile(folder.resolve("orders-1.csv"));
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 2
                scenarios:
                  - {name: plain, main: Main, arguments: ["{n}"], env: {MODE: fast}}
                  - {name: jar, jar: app.jar, arguments: ["{n}"]}
                  - {name: file, main: Main, arguments: ["--in=orders-{n}.csv"]}
                  - {name: variable, main: Main, arguments: ["{n}"], env: [SHOP]}
                """);
        TestConsole console = new TestConsole(folder, Map.of());
        console.execute("list-scenarios", "--class-path", "classes");
        assertThat(console.out().lines())
                .as(console.err())
                .containsExactly("self-contained plain", "external jar", "external file", "external variable");
    }
}
