package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.flags.MeasuredJvmFlags;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a program under the shaded agent, by default with every class instrumented and verified.
 *
 * @param jdk which java
 * @param flags of the JVM
 * @param agentOptions besides {@code out}
 * @param program its main class
 * @param arguments of the program
 * @param verified whether the JVM verifies the JDK's classes too; it always verifies the program's
 */
record ChildRun(
        TestJdk jdk,
        List<String> flags,
        List<String> agentOptions,
        String program,
        List<String> arguments,
        boolean verified) {
    static final String VERIFY_ALL = "-Xverify:all";

    /**
     * The same for every run: what users' programs are measured with, every class verified, and one identity hash code for
     * all objects, because chains in hash tables hang on it, and the agent's own objects would shift it.
     */
    static final List<String> COMMON_FLAGS = Stream.concat(
                    Mode.words(MeasuredJvmFlags.of(List.of(), List.of())).stream(),
                    Stream.of(VERIFY_ALL, "-XX:hashCode=2"))
            .toList();

    static final Path AGENT = Path.of("target", "postage-agent.jar").toAbsolutePath();

    ChildRun {
        flags = List.copyOf(flags);
        agentOptions = List.copyOf(agentOptions);
        arguments = List.copyOf(arguments);
    }

    ChildRun(TestJdk jdk, List<String> flags, List<String> agentOptions, String program, List<String> arguments) {
        this(jdk, flags, agentOptions, program, arguments, true);
    }

    /** Counts each unit of the program as a delivery. */
    static ChildRun ofProgram(TestJdk jdk, Mode mode, String program, int units) throws IOException {
        List<String> flags = new ArrayList<>(mode.flags(jdk.feature()));
        flags.add(PinnedBase.flag(jdk));
        return new ChildRun(
                jdk,
                flags,
                List.of("delivery=" + program + "#unit", "expect=" + units, "pin=on"),
                program,
                List.of(Integer.toString(units)));
    }

    /** The same with the file for instrumented classes. */
    ChildRun keeping(Path classCache) {
        return with("woven=" + classCache);
    }

    /**
     * The same with JDK classes that are already instrumented, as in the JVMs that Postage starts. This halves the time of a
     * short run. The options {@code pin}, {@code unit}, {@code tree} and {@code clock} must have been added before.
     *
     * @see JdkCache
     * @see GrowingCache
     */
    ChildRun withJdkCache() throws IOException {
        if (!agentOptions.contains(JdkCache.PINNED)) {
            return with(GrowingCache.option(jdk));
        }
        JdkCache cache = JdkCache.of(jdk, allFlags(), agentOptions);
        return new ChildRun(jdk, cache.withStartupClasses(patchedFlags()), agentOptions, program, arguments, verified)
                .with(cache.option());
    }

    /** The startup classes come with the patch of {@code java.base}; without it the agent would retransform them all. */
    private List<String> patchedFlags() throws IOException {
        List<String> all = new ArrayList<>(flags);
        if (!all.contains(PinnedBase.flag(jdk))) {
            all.add(PinnedBase.flag(jdk));
        }
        return all;
    }

    /**
     * The same without verifying the JDK's classes, as in a user's JVM, which saves up to a second. Use it if another run
     * verifies the same JDK classes, instrumented with the same options.
     */
    ChildRun unverified() {
        return new ChildRun(jdk, flags, agentOptions, program, arguments, false);
    }

    /** Both {@link #unverified} and {@link #withJdkCache}. */
    ChildRun quick() throws IOException {
        return unverified().withJdkCache();
    }

    /** The same with one more option of the agent. */
    ChildRun with(String option) {
        List<String> options = new ArrayList<>(agentOptions);
        options.add(option);
        return new ChildRun(jdk, flags, options, program, arguments, verified);
    }

    /**
     * Runs it and reads the counts file.
     *
     * @param folder for the files of this run
     */
    RawCounts counts(Path folder) throws IOException {
        Path out = folder.resolve("run.counts");
        ChildJvm.Ended ended = ChildJvm.run(jdk, command(out), folder);
        assertThat(ended.exitCode())
                .as("exit code; standard error: " + ended.err())
                .isZero();
        assertThat(ended.err()).as("standard error").isEmpty();
        return CountsReader.read(out);
    }

    /** Everything after {@code java}. */
    List<String> command(Path out) {
        List<String> command = allFlags();
        List<String> options = new ArrayList<>(List.of("out=" + out));
        options.addAll(agentOptions);
        command.add("-javaagent:" + AGENT + "=" + String.join(",", options));
        command.addAll(List.of("-cp", programClassPath(), program));
        command.addAll(arguments);
        return command;
    }

    private List<String> allFlags() {
        List<String> all = new ArrayList<>(flags);
        all.addAll(COMMON_FLAGS);
        all.addAll(HugePages.FLAGS);
        if (!verified) {
            all.remove(VERIFY_ALL);
        }
        return all;
    }

    /** The programs and the one library they use; the agent must bring itself along. */
    static String programClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.contains("test-classes") || entry.contains("jackson"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
