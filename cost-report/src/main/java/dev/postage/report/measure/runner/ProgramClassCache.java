package dev.postage.report.measure.runner;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Offers a program's first run the classes that earlier commands instrumented for it. The agent takes those whose content is
 * unchanged. Instrumenting is not counted, and the agent allocates as much for a cached class, so the counts are the same with and without them.
 *
 * @param plan identifies the program; for a test, the plan of the JVM that all tests share
 * @param instrumented the file in which the agent stores the classes that it has instrumented
 */
public record ProgramClassCache(ChildJvm jvm, ScenarioPlan plan, Path instrumented) {
    /** The agent looks for a file with this suffix if the current measurement has not written one yet. */
    private static final String SUFFIX = ".earlier";

    /**
     * Puts the cached classes where the agent will find them, replacing those of another program.
     *
     * @throws LaunchException if the other program's file cannot be deleted
     */
    public void restore() throws LaunchException {
        AgentFiles.delete(restored());
        ClassCache.of(jvm.environment()).copy(ClassCache.Key.ofProgram(jvm, plan), restored());
    }

    /** Stores the classes of the last run for later commands, unless they are unchanged. */
    public void store() {
        try {
            if (Files.exists(instrumented)
                    && (!Files.exists(restored()) || Files.mismatch(restored(), instrumented) >= 0)) {
                ClassCache.of(jvm.environment()).store(ClassCache.Key.ofProgram(jvm, plan), instrumented);
            }
        } catch (IOException _) {
            // the next command instruments them again
            return;
        }
    }

    /** Where {@link #restore} puts the classes. The file is missing after a cache miss. */
    public Path restored() {
        return instrumented.resolveSibling(instrumented.getFileName() + SUFFIX);
    }
}
