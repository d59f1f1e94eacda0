package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that cannot be instrumented costs a program its verdict only if the steady messages run it. */
@Tag("ci")
final class UncountedScenarioIT {
    private static final String BY_DELIVERY = "--at=4,8 --delivery=App#handle";
    private static final String WHOLE_RUNS = "--at=1,10,20";

    private static final String PROGRAM = """
            class Tables {
                static int[] large() { return new int[] {NUMBERS}; }
                static void loop(int n) {
                    App.table = new int[] {NUMBERS};
                    for (int i = 0; i < n; i++) App.handle(false);
                }
            }
            class App {
                static int[] table;
                static void handle(boolean again) { if (table == null || again) table = Tables.large(); }
                public static void main(String[] args) {
                    int n = Integer.parseInt(args[0]);
                    if (args[1].equals("loop")) Tables.loop(n);
                    else for (int i = 0; i < n; i++) handle(args[1].equals("always"));
                }
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void compile() throws Exception {
        Sources.compile(folder.resolve("classes"), "", Map.of("App", PROGRAM.replace("NUMBERS", "999,".repeat(7_500))));
    }

    @ParameterizedTest
    @ValueSource(strings = {BY_DELIVERY + " --save-baseline=a", WHOLE_RUNS + " --save-baseline=b"})
    void aTableThatIsBuiltOnceLeavesTheSteadyCostComplete(String options) throws Exception {
        CommandLineRun run = count(options, "once").ends(0);

        assertThat(run.out()).contains("Tables#large", "the cost per message is complete");
        assertThat(run.err()).contains("Saved baseline");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {BY_DELIVERY + " | always | Tables#large", WHOLE_RUNS + " | loop | Tables#loop"})
    void codeThatRunsForEachMessagePreventsAVerdict(String options, String use, String method) throws Exception {
        assertThat(count(options + " --baseline=none", use).ends(4).out())
                .contains(method, "--exclude", "No baseline")
                .doesNotContain("is complete");
    }

    @Test
    void showsAnExclusionAsItWasTyped() throws Exception {
        assertThat(count(BY_DELIVERY + " --exclude=Tab* --no-baseline", "once")
                        .ends(0)
                        .out())
                .contains("excluded by option Tab*)");
    }

    private static CommandLineRun count(String options, String use) throws Exception {
        return CommandLineRun.of(folder, ("count --no-lines " + options + " -- -cp classes App {n} " + use).split(" "));
    }
}
