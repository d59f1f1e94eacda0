package dev.postage.report.measure.runner;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.process.Command;
import java.nio.file.Path;
import java.util.List;

/** Builds the command of a counted run for tests that start the JVM themselves. */
public final class MeasuredCommands {
    private MeasuredCommands() {}

    /** A run of one delivery that starts without instrumented classes and writes to the given counts file. */
    public static Command of(ChildJvm jvm, ScenarioPlan plan, Program program, PatchedJdk jdk, Path counts)
            throws LaunchException {
        AgentFiles files = new AgentFiles(counts, counts.resolveSibling("contacts"), counts.resolveSibling("woven"));
        files.deleteInstrumented();
        String agent = new AgentArguments(jvm.agent(), plan, files, jdk).flag(1, false, List.of());
        return JvmCommands.measured(jvm, plan, program, jdk.options(program), agent);
    }
}
