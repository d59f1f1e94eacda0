package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The difference of a run of 2n and a run of n units equals, to the last instruction, block and byte, what the VM itself
 * reports of units n + 1 to 2n; in the interpreter and compiled.
 *
 * <p>The independent count skips only {@code Class.hashCode}, which the agent replaces. Four discrepancies are known.
 * JVMTI reports no bytecode while the JVM links a call, so an exception thrown then, as in a call on null, takes 47
 * instructions that only the agent counts. Creating a virtual thread runs a class that changes the current thread, so
 * 78 instructions, 2 objects and 72 bytes are not counted. JVM-wide tables also contain the agent's entries, and a
 * lookup that passes one differs by eleven instructions. The JVM generates methods for a program's {@code jdk.jfr}
 * events, which makes a difference of one or two instructions per call.
 */
@Tag("each-jdk")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EqualsOracleIT {
    private static final List<String> FEW = List.of("StreamsProgram", "ExceptionsProgram");

    private final TestJdk jdk = TestJdk.tested();

    private Path folder;
    private ProgramAnswers oracle;

    @BeforeAll
    void readAnswers(@TempDir Path runs) throws IOException {
        folder = runs;
        oracle = new ProgramAnswers(jdk, runs);
    }

    static List<Subject> programs() {
        return Subject.all();
    }

    /** Between them, these have what is hard to count: calls, loops, exceptions and code made at run time. */
    static List<Subject> few() {
        return programs().stream()
                .filter(subject -> FEW.contains(subject.program().replaceFirst(".*\\.", "")))
                .toList();
    }

    static List<Subject> others() {
        return programs().stream().filter(subject -> !few().contains(subject)).toList();
    }

    @Order(1)
    @ParameterizedTest(name = "{0}")
    @MethodSource("few")
    void countsWhatTheVmReportsInFewProgramsWhenCompiled(Subject subject) throws IOException {
        assertEqual(Mode.FIRST_COMPILER, subject);
    }

    @Tag("ci")
    @Order(2)
    @ParameterizedTest(name = "{0}")
    @MethodSource("others")
    void countsWhatTheVmReportsInTheOthersWhenCompiled(Subject subject) throws IOException {
        assertEqual(Mode.FIRST_COMPILER, subject);
    }

    /** Last, so that it finds the classes that the compiled runs have instrumented: the interpreter is slow at that. */
    @Tag("ci")
    @Order(3)
    @ParameterizedTest(name = "{0}")
    @MethodSource("programs")
    void countsWhatTheVmReportsInTheInterpreter(Subject subject) throws IOException {
        assertEqual(Mode.INTERPRETER, subject);
    }

    private void assertEqual(Mode mode, Subject subject) throws IOException {
        // the JDK's classes are already instrumented; a program's first run instruments the rest for all later runs
        Path cache = folder.resolve(subject.program() + ".cache");
        if (mode == Mode.INTERPRETER && !Files.exists(cache)) {
            // the interpreter would take ten times as long to instrument them
            run(Mode.FIRST_COMPILER, subject, 2 * subject.units(), cache);
        }
        AgentWindow twice = run(mode, subject, 2 * subject.units(), cache);
        assertThat(cache).isNotEmptyFile();
        // with a mark after unit n the window begins there, so that of a run of n units would be empty
        AgentWindow counted =
                subject.lastMark() == subject.units() ? twice : twice.minus(run(mode, subject, subject.units(), cache));

        assertThat(counted.cost())
                .as(() -> "%s, %s, %s%n%s".formatted(subject, jdk, mode, differences(counted, subject)))
                .isEqualTo(oracle.of(subject));
    }

    /** Asks the independent count, if it has not run, because only costs in total are kept. */
    private String differences(AgentWindow counted, Subject subject) {
        try {
            return MethodTable.differences(
                    counted.methods(), oracle.counted(subject).methods());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private AgentWindow run(Mode mode, Subject subject, int units, Path cache) throws IOException {
        ChildRun run = ChildRun.ofProgram(jdk, mode, subject.program(), units);
        // that first run also verifies the classes that the later ones load
        RawCounts counts = (Files.exists(cache) ? run.quick() : run.withJdkCache())
                .keeping(cache)
                .counts(newFolder());
        assertThat(counts.fingerprint())
                .containsEntry("jvm.compiler", mode.compiler())
                .containsEntry("jvm.intrinsics.off", mode.intrinsicsOff(jdk.feature()));
        return AgentWindow.after(subject.lastMark(), counts, "units");
    }

    private Path newFolder() throws IOException {
        return Files.createTempDirectory(folder, "run");
    }
}
