package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program prints the same under the agent, and objects that native code makes have the name of their class. */
@Tag("ci")
class TracesIT {
    private static final String PROGRAMS = "dev.postage.agent.traces.";

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void printsTheSameAndNamesWhatLambdasMake() throws IOException {
        String program = PROGRAMS + "TracesProgram";
        ChildJvm.Ended alone = ChildJvm.run(jdk, List.of("-cp", ChildRun.programClassPath(), program), folder);
        ChildJvm.Ended counted = counted(run(program));
        assertThat(counted.out())
                .isEqualTo(alone.out())
                .contains("because \"<local", "depth 5000")
                .contains("sum 4950")
                .endsWith("types 500\n");

        RawCounts counts = CountsReader.read(countsFile());
        assertThat(counts.coverage().failed()).isEmpty();
        ThreadCounts main = counts.snapshots().get(counts.snapshots().size() - 1).threads().stream()
                .filter(thread -> thread.name().equals("main"))
                .findFirst()
                .orElseThrow();
        List<TypeCounts> lambdas = main.types().stream()
                .filter(type -> counts.types().get(type.type()).startsWith(program + "$$Lambda"))
                .toList();
        assertThat(lambdas.stream().mapToLong(TypeCounts::blocks).sum()).isEqualTo(100);
        assertThat(lambdas.stream().mapToLong(TypeCounts::bytes).sum()).isEqualTo(1_600);
        assertThat(main.types())
                .extracting(type -> counts.types().get(type.type()))
                .contains("int" + "[]".repeat(250), "long" + "[]".repeat(250));
        assertThat(main.types().stream().mapToLong(TypeCounts::blocks).sum()).isEqualTo(main.blocks());
        assertThat(main.types().stream().mapToLong(TypeCounts::bytes).sum()).isEqualTo(main.bytes());
    }

    /** Two fields of 9 bytes behind headers of 12, in eights. */
    @Test
    void knowsTheSizeOfObjectsWhoseClassHasFailed() throws IOException {
        assertThat(counted(run(PROGRAMS + "GivenUp$Program").quick()).out())
                .isEqualTo("the other library is not there\n");
        RawCounts counts = CountsReader.read(countsFile());
        assertThat(counts.coverage().failed()).isEmpty();
        TypeCounts made = counts.snapshots().get(counts.snapshots().size() - 1).threads().stream()
                .flatMap(thread -> thread.types().stream())
                .filter(type -> counts.types().get(type.type()).equals(PROGRAMS + "GivenUp"))
                .findFirst()
                .orElseThrow();
        assertThat(made.blocks()).isEqualTo(3);
        assertThat(made.bytes()).isEqualTo(3 * 24);
    }

    /** Later releases refuse to stop a thread. */
    @Tag("by-hand")
    @Tag("not-on-21")
    @Tag("not-on-25")
    @Tag("not-on-27")
    @Test
    void goesOnWhenThreadsAreStopped() throws IOException {
        assertThat(counted(run(PROGRAMS + "StoppingProgram", "300")).out()).isEqualTo("stopped 300\n");
    }

    private ChildRun run(String program, String... arguments) {
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), List.of(), program, List.of(arguments));
    }

    private ChildJvm.Ended counted(ChildRun run) {
        ChildJvm.Ended ended = ChildJvm.run(jdk, run.command(countsFile()), folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended;
    }

    private Path countsFile() {
        return folder.resolve("run.counts");
    }
}
