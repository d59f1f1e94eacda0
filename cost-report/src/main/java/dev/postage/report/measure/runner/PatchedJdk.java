package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.AgentOptions;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessResult;
import dev.postage.report.launch.process.TimeLimit;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The JDK classes that a measured JVM starts with. Some classes of {@code java.base} are patched, because the clock or
 * a random salt would influence them before any agent can act. Others are instrumented in advance to save time. The
 * agent's jar produces both, in JVMs of the same installation.
 *
 * @param folder contains the patched classes
 * @param clock the clock that the instrumented classes use
 */
public record PatchedJdk(Path folder, Clock clock) {
    private static final String OPTION = "--patch-module";
    private static final String MODULE = "java.base=";
    private static final String WRITER = "dev.postage.agent.PatchWriter";
    private static final String LOADER = "dev.postage.agent.JdkClassPreloader";
    private static final Pattern READS_CLASSES =
            Pattern.compile("^-(javaagent|agent|Xrun|Xverify|verify|Xfuture|XX:.BytecodeVerification)");

    /** Less than about 100 MB, where the 10 MB that the agent keeps about the startup classes could be too much. */
    private static final Pattern SMALL_HEAP =
            Pattern.compile("-(Xmx|XX:MaxHeapSize=)(\\d{1,2}[mM]|\\d{1,5}[kK]|\\d{1,8})");
    /**
     * The shortest time limit for patching the JDK. That normally takes seconds, but the time limit of a short run may
     * not be enough.
     */
    private static final Duration SHORTEST_LIMIT = Duration.ofMinutes(5);

    /**
     * Creates the classes or takes them from the cache. The patched ones are shared by both clocks.
     *
     * @param parent the folder to put them in
     * @param runLimit the time limit of a run, which applies to each step here if it is over five minutes
     * @throws LaunchException if they cannot be created
     */
    public static PatchedJdk make(ChildJvm jvm, Clock clock, Path parent, Duration runLimit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Duration limit = Collections.max(List.of(runLimit, SHORTEST_LIMIT));
        PatchedJdk base = new PatchedJdk(parent.resolve("base"), clock);
        Path complete = parent.resolve("base.complete");
        if (!Files.exists(complete)) {
            base.write(jvm, complete, limit, cleanup);
        }
        ClassCache cache = ClassCache.of(jvm.environment());
        if (!cache.copy(ClassCache.Key.ofJdk(jvm, clock), base.instrumented())
                || !cache.copy(ClassCache.Key.ofStartup(jvm, clock), base.startupJar())) {
            base.instrument(jvm, limit, cleanup);
            cache.store(ClassCache.Key.ofJdk(jvm, clock), base.instrumented());
            cache.store(ClassCache.Key.ofStartup(jvm, clock), base.startupJar());
        }
        return base;
    }

    private void write(ChildJvm jvm, Path complete, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        String jar = jvm.agent().jar().toString();
        Program writer = new Program(List.of("-cp", jar, WRITER, folder.toString()), folder.getParent());
        ClassCache cache = ClassCache.of(jvm.environment());
        Path patch = folder.resolveSibling("patch");
        try {
            Files.createDirectories(folder);
            if (cache.copy(ClassCache.Key.ofPatch(jvm), patch)) {
                FolderArchive.extract(patch, folder);
            } else {
                run(jvm, writer, "could not patch the hash seeds and clocks", limit, cleanup);
                FolderArchive.write(folder, patch);
                cache.store(ClassCache.Key.ofPatch(jvm), patch);
            }
            Files.createFile(complete);
        } catch (IOException e) {
            throw new LaunchException("cannot create a folder for the patched JDK classes: " + e.getMessage());
        }
    }

    private void instrument(ChildJvm jvm, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        String jar = jvm.agent().jar().toString();
        // without CDS, as in measured JVMs, because the agent is shown different bytes for classes from an archive
        List<String> words = List.of("-Xshare:off", option(), agentFlag(jvm.agent()), "-cp", jar, LOADER);
        Program loader = new Program(words, folder.getParent());
        run(jvm, loader, "could not instrument the classes", limit, cleanup);
    }

    private String agentFlag(AgentOptions agent) {
        List<String> options =
                new ArrayList<>(List.of("out=" + folder.resolveSibling("base.counts"), "pin=on", "unit=instructions"));
        if (clock == Clock.WORK) {
            options.add("clock=" + clock);
        }
        if (agent.byPath()) {
            options.add("tree=on");
        }
        options.add("woven=" + instrumented());
        options.add("startup=" + startupJar());
        return JavaArguments.agentFlag(agent.jar(), options);
    }

    private static void run(ChildJvm jvm, Program program, String failure, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Command command = PlainJvm.like(jvm, program.directory()).command(program.withOptions(PlainJvm.SHORT_LIVED));
        ProcessResult result = Processes.run(command, Processes.discarding(), limit, cleanup);
        if (!result.succeeded()) {
            String advice = result.timedOut()
                    ? " within " + TimeLimit.seconds(limit) + ". On a slow or busy machine, raise --time-limit"
                    : ". See the output below, or try another JDK";
            throw new LaunchException(failure + " of the JDK in " + jvm.java().home() + advice, result.lastLines());
        }
    }

    /** The file with the instrumented classes of the JDK. */
    public Path instrumented() {
        return folder.resolveSibling("jdk-" + clock);
    }

    /** The classes that a JVM loads before any agent, ready to count. It does not exist if the JDK cannot use them. */
    private Path startupJar() {
        return folder.resolveSibling("startup-" + clock + ".jar");
    }

    /** Replaces the paths of the patch, which differ between commands, in a JVM's flags. */
    public String withoutPaths(String flags) {
        return flags.replace(startupJar() + File.pathSeparator, "").replace(folder.toString(), "pinned");
    }

    private String option() {
        return OPTION + "=" + MODULE + folder;
    }

    /** The JVM options that apply the patch; empty for a program that patches {@code java.base} itself. */
    public List<String> options(Program program) {
        List<String> words = program.words();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(OPTION + "=" + MODULE)
                    || (words.get(i).equals(OPTION)
                            && i + 1 < words.size()
                            && words.get(i + 1).startsWith(MODULE))) {
                return List.of();
            }
        }
        return List.of(
                mayStartInstrumented(program)
                        ? OPTION + "=" + MODULE + startupJar() + File.pathSeparator + folder
                        : option());
    }

    /**
     * Whether a JVM may start with the instrumented JDK classes. Other agents must see the original classes, and the
     * verifier needs stack map frames, which the JVM has dropped from them.
     */
    private boolean mayStartInstrumented(Program program) {
        JavaArguments java = new JavaArguments(program.words());
        return Files.exists(startupJar())
                && !java.mayAffectCompilers()
                && java.options().stream().noneMatch(READS_CLASSES.asPredicate().or(SMALL_HEAP.asMatchPredicate()))
                && program.inputs().variables().keySet().stream().noneMatch(IndirectOptions::isVariable);
    }

    /** Whether the program runs with the work clock, which depends on the patched classes. */
    public boolean hasWorkClock(Program program) {
        return clock == Clock.WORK && !options(program).isEmpty();
    }
}
