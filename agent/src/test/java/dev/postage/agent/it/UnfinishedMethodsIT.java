package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The methods that are on a stack when the JVM exits have all their instructions. */
@Tag("ci")
class UnfinishedMethodsIT {
    private static final String PROGRAM = "dev.postage.agent.traces.UnfinishedProgram";

    /** What the independent count passes to a subject of one unit. */
    private static final int STEPS = 4;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @ParameterizedTest(name = "{0}")
    @CsvSource({"exit, main, 47", "callee, main, 57", "recursion, main, 54", "park, daemon, 46", "monitor, daemon, 49"})
    void countsWhatTheVmReports(String way, String thread, long instructions) throws IOException {
        Map<String, Long> reported = unfinished(
                OracleRun.of(jdk, new Subject(PROGRAM, 1), List.of(way), folder).methods());

        assertThat(counted("pin=on", way, STEPS, thread)).isEqualTo(reported);
        assertThat(reported.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(instructions);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"exit, main, 10007", "park, daemon, 10006", "monitor, daemon, 10009"})
    void countsTheLoopInAJvmThatTheUserStarts(String way, String thread, long instructions) throws IOException {
        assertThat(counted("pin=off", way, 1_000, thread).values()).containsExactly(instructions);
    }

    @Test
    void countsALoopThatNeverEnds() throws IOException {
        assertThat(counted("pin=on", "spin", 100_000, "daemon").values())
                .singleElement()
                .matches(instructions -> instructions > 1_000_000);
    }

    private Map<String, Long> counted(String option, String way, int steps, String thread) throws IOException {
        List<String> flags = option.equals("pin=on") ? Mode.FIRST_COMPILER.flags(jdk.feature()) : List.of();
        RawCounts counts = new ChildRun(jdk, flags, List.of(option), PROGRAM, List.of(String.valueOf(steps), way))
                .withJdkCache()
                .counts(folder);
        return unfinished(AgentWindow.whole(counts, thread).methods());
    }

    private static Map<String, Long> unfinished(Map<String, Cost> methods) {
        Map<String, Long> instructions = new TreeMap<>();
        methods.forEach((method, cost) -> instructions.put(method, cost.instructions()));
        instructions.keySet().removeIf(method -> !method.matches(".*UnfinishedProgram.end.*"));
        return instructions;
    }
}
