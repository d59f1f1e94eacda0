package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.MethodName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM that a counted program starts with the flags of its own leaves the program's counts file alone. */
@Tag("ci")
class ClaimIT {
    private static final String PROGRAM = "dev.postage.agent.programs.StartingProgram";
    private static final long TIME_LIMIT_SECONDS = 60;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} ends first")
    @ValueSource(strings = {"first", "first at once", "second"})
    void keepsTheCountsOfTheFirst(String way) throws Exception {
        assertThat(errors(way))
                .startsWith("postage agent, note: this JVM is not counted, because the counts file " + countsFile()
                        + " belongs to ")
                .hasLineCount(1);

        assertThat(CountsReader.read(countsFile()).methods())
                .filteredOn(method -> method.className().equals(PROGRAM))
                .extracting(MethodName::name)
                .contains("first")
                .doesNotContain("second");
        assertThat(folder.resolve("run.counts.owner")).doesNotExist();
    }

    @Test
    void leavesNoCountsOfTheSecondInThePlaceOfTheFirstAndTheNextJvmTakesTheFileOver() throws Exception {
        errors("second, first halted");

        assertThat(countsFile()).doesNotExist();
        assertThat(folder.resolve("run.counts.owner")).exists();

        errors("second");
        assertThat(countsFile()).isNotEmptyFile();
    }

    /** What both have said when both have ended. */
    private String errors(String way) throws Exception {
        List<String> command = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));

        command.add("-javaagent:" + ChildRun.AGENT + "=out=" + countsFile() + "," + GrowingCache.option(jdk));
        command.addAll(List.of("-cp", ChildRun.programClassPath(), PROGRAM, way));
        ChildJvm.Ended first = ChildJvm.run(jdk, command, folder);
        assertThat(first.exitCode()).as(first.err()).isZero();
        Optional<ProcessHandle> second =
                ProcessHandle.of(Long.parseLong(first.out().strip()));
        if (second.isPresent()) {
            second.get().onExit().get(TIME_LIMIT_SECONDS, TimeUnit.SECONDS);
        }
        return Files.readString(folder.resolve("err.txt"));
    }

    private Path countsFile() {
        return folder.resolve("run.counts");
    }
}
