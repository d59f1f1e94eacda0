package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Orders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A program that works on what its environment and its standard input say. */
@Tag("ci")
final class InputsIT {
    private static final String NAME = Orders.class.getName();
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeOrders() throws IOException {
        for (int number : List.of(1, 12, 24)) {
            Files.writeString(folder.resolve("orders-" + number), "tea\n".repeat(number));
        }
    }

    private CommandLineRun count(String... options) throws Exception {
        List<String> words =
                new ArrayList<>(List.of("count", "--no-lines", "--at", "1,12,24", "--delivery", NAME + "#handle"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "-cp", CLASSES, NAME, "{n}"));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    @Test
    void aProgramGetsVariablesAndEachRunItsFile() throws Exception {
        CommandLineRun run = count(
                        "--env",
                        "SHOP_NAME=corner",
                        "--stdin",
                        "orders-{n}",
                        "--json",
                        "-",
                        "--save-baseline",
                        "main",
                        "--show-output")
                .ends(0);
        JsonNode scenario = new ObjectMapper().readTree(run.out()).at("/scenarios/0");
        assertThat(scenario.at("/steady/blocks/difference").asLong()).isEqualTo(12);
        assertThat(scenario.at("/steady/bytes/difference").asLong()).isEqualTo(288);
        assertThat(run.err()).contains("1 orders for corner, the last of 6 bytes", "24 orders for corner");
        assertThat(count(
                                "--env",
                                "SHOP_NAME=market",
                                "--env",
                                "CACHE=true",
                                "--stdin",
                                "orders-{n}",
                                "--baseline",
                                "main")
                        .ends(4)
                        .out())
                .contains(
                        "input.environment: SHOP_NAME=*** -> CACHE=true SHOP_NAME=***", "baseline main in $SHOP_NAME");
    }

    @Test
    void aProgramThatMissesThemSaysWhatItGot() throws Exception {
        assertThat(count().ends(1).out())
                .contains(
                        "expected 1 delivery but counted 0",
                        " and no standard input. If it needs more, use --env and --stdin");
        assertThat(count("--stdin", "orders-{n}").ends(1).out())
                .contains(
                        "java.lang.NullPointerException",
                        ". The program was given only the environment variables ",
                        " MALLOC_ARENA_MAX, PATH, ");
    }

    @Test
    void aConfigurationNamesThemToo() throws Exception {
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 1
                messages: 12
                classPath: %s
                scenarios:
                  - name: orders
                    main: %s
                    delivery: "%s#handle"
                    env: {SHOP_NAME: corner}
                    stdin: "orders-{n}"
                    limits: ["blocks<=1", "bytes<=24"]
                """.formatted(CLASSES, NAME, NAME));
        assertThat(CommandLineRun.of(folder, "bench-code").ends(0).out()).contains("orders");
    }
}
