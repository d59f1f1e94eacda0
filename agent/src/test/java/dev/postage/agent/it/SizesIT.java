package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes charged for objects and arrays of each type are what jol works out, under each layout of objects. */
@Tag("each-jdk")
@Tag("ci")
class SizesIT {
    private static final String PROGRAM = "dev.postage.agent.programs.SizesProgram";
    private static final String JOL = "dev.postage.agent.programs.JolProgram";
    private static final int TYPES = 22;

    private static final String NO_NARROW_OOPS = "-XX:-UseCompressedOops";
    private static final String NO_NARROW_CLASSES = "-XX:-UseCompressedClassPointers";
    private static final String COMPACT = "-XX:+UseCompactObjectHeaders";
    private static final String BY_16 = "-XX:ObjectAlignmentInBytes=16";

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "flags: {0}")
    @ValueSource(strings = {"", NO_NARROW_OOPS + " " + NO_NARROW_CLASSES})
    void chargesWhatJolSays(String flags) throws IOException {
        check(flags);
    }

    @Tag("not-on-17")
    @Test
    void doesSoWithCompactObjectHeaders() throws IOException {
        check(COMPACT);
    }

    @Tag("by-hand")
    @ParameterizedTest(name = "flags: {0}")
    @ValueSource(
            strings = {
                NO_NARROW_OOPS,
                NO_NARROW_CLASSES,
                BY_16,
                "-XX:ObjectAlignmentInBytes=32",
                "-XX:ObjectAlignmentInBytes=256",
                NO_NARROW_OOPS + " " + BY_16
            })
    void doesSoUnderTheOtherLayouts(String flags) throws IOException {
        check(flags);
    }

    @Tag("by-hand")
    @Tag("not-on-17")
    @ParameterizedTest(name = "flags: {0}")
    @ValueSource(strings = {COMPACT + " " + NO_NARROW_OOPS, COMPACT + " " + BY_16})
    void doesSoWithCompactObjectHeadersUnderTheOtherLayouts(String flags) throws IOException {
        check(flags);
    }

    /** @param words flags, separated by blanks */
    private void check(String words) throws IOException {
        List<String> flags = words.isEmpty() ? List.of() : List.of(words.split(" ", -1));
        Map<String, Long> charged = charged(
                ThreadsRun.of(ThreadsRun.prepare(jdk, PROGRAM, List.of()).quick(), flags, folder));

        assertThat(charged).hasSize(TYPES).isEqualTo(ofJol(flags));
    }

    private static Map<String, Long> charged(ThreadsRun run) {
        ThreadCounts thread = run.atExit().stream()
                .filter(found -> found.name().equals("sizes"))
                .findFirst()
                .orElseThrow();
        return thread.types().stream()
                .collect(Collectors.toMap(type -> run.counts().types().get(type.type()), TypeCounts::bytes));
    }

    private Map<String, Long> ofJol(List<String> flags) {
        List<String> command = new ArrayList<>(ChildRun.COMMON_FLAGS);
        command.remove(ChildRun.VERIFY_ALL);
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(flags);
        command.addAll(List.of("-cp", ChildRun.programClassPath() + File.pathSeparator + jolJar(), JOL));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out()
                .lines()
                // it also says there that it has no agent
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(words -> words[0], words -> Long.parseLong(words[1])));
    }

    private static String jolJar() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.contains("jol-core"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("jol-core found nowhere on the class path of the tests"));
    }
}
