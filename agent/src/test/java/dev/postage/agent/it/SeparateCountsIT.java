package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the agent does shows in nothing the program has: how many threads there were at a mark moved its identity hash
 * codes once, and which classes the agent needed moved the work of its class loader.
 */
@Tag("each-jdk")
@Tag("ci")
class SeparateCountsIT {
    private static final String PROGRAM = "dev.postage.agent.programs.ApartProgram";

    private static List<String> alone;

    @TempDir
    private Path folder;

    /** The agent instruments every class in this run, which gives it the most occasions to leave a trace. */
    @BeforeAll
    static void runWithoutOtherThreads(@TempDir Path folder) throws IOException {
        alone = printed(program("0", "expect=12"), folder);
    }

    @Test
    void leavesNoTrace() {
        assertNoTrace(alone);
    }

    @Test
    void leavesNoTraceBesideOtherThreads() throws IOException {
        assertNoTrace(printed(program("3", "expect=12").quick(), folder));
    }

    private static void assertNoTrace(List<String> printed) {
        assertThat(printed.subList(1, printed.size())).containsExactly("hash codes between: 0");
    }

    /** How many identity hash codes a start uses up hangs on its options and on what it finds; tables by identity follow them. */
    @Test
    void beginsWithTheSameHashCodeWhateverTheStartDid() throws IOException {
        String flat = alone.get(0);
        assertThat(flat).matches("first hash code: 16[34][0-9]{2}");
        assertThat(printed(program("0", "tree=on"), folder).get(0)).isEqualTo(flat);
        assertThat(printed(program("0", "exclude=com.example.*"), folder).get(0))
                .isEqualTo(flat);

        // as a killed JVM leaves it
        Files.writeString(folder.resolve("run.counts.owner"), "99999999 1");
        assertThat(printed(program("0", "expect=12"), folder).get(0)).isEqualTo(flat);
    }

    private static ChildRun program(String threads, String option) throws IOException {
        TestJdk jdk = TestJdk.tested();
        List<String> flags = new ArrayList<>(Mode.FIRST_COMPILER.flags(jdk.feature()));
        flags.add(PinnedBase.flag(jdk));
        return new ChildRun(
                jdk, flags, List.of("delivery=" + PROGRAM + "#delivery", "pin=on", option), PROGRAM, List.of(threads));
    }

    private static List<String> printed(ChildRun run, Path folder) {
        TestJdk jdk = run.jdk();
        List<String> command = new ArrayList<>(run.command(folder.resolve("run.counts")));
        // behind the common flags, the last one wins: hash codes in sequence
        command.addAll(
                command.indexOf("-cp"), List.of("-XX:hashCode=3", "--add-opens=java.base/java.lang=ALL-UNNAMED"));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out().lines().toList();
    }
}
