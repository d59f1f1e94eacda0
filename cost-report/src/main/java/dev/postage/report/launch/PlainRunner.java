package dev.postage.report.launch;

import dev.postage.report.launch.process.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs a scenario the way its users do: without the agent, with the normal JIT, and with no flags except the program's own
 * and those that the caller adds. Not thread-safe.
 */
public record PlainRunner(PlainJvm jvm, ScenarioLauncher launcher) {

    /** A temporary folder that is deleted when the command ends. */
    public Path folder() {
        return jvm.temporary();
    }

    /** The Java installation that runs the programs. */
    public JavaHome java() {
        return jvm.java();
    }

    /** A runner with the same folder and broker whose runs may take at most this long. */
    public PlainRunner within(Duration limit) {
        return limit.compareTo(launcher.limit()) < 0
                ? new PlainRunner(jvm, new ScenarioLauncher(launcher.messaging(), limit, launcher.cleanup()))
                : this;
    }

    /**
     * Runs a scenario once.
     *
     * @param deliveries how many messages it is to handle, at least 1
     * @param options for the JVM; the program's own override them
     * @throws LaunchException if the feeder or the program fails, or if the program times out
     */
    public void run(ScenarioPlan plan, long deliveries, List<String> options)
            throws LaunchException, InterruptedException {
        launcher.withProgram(plan, deliveries, program -> {
            ProcessResult result =
                    run(Replay.stagedWithoutAgent(program, folder()).withOptions(options));
            launcher.requireSuccess(plan, deliveries, result, "");
            return result;
        });
    }

    /**
     * Runs {@code java -version} to find out whether the JVM starts with these options.
     *
     * @throws LaunchException if no process can be started
     */
    public Attempt attempt(List<String> options) throws LaunchException, InterruptedException {
        ProcessResult result = run(new Program(List.of("-version"), jvm.temporary()).withOptions(options));
        return new Attempt(result.succeeded(), result.lastLines());
    }

    private ProcessResult run(Program program) throws LaunchException, InterruptedException {
        return launcher.run(jvm.command(program), Processes.discarding());
    }

    /**
     * The result of {@link #attempt}.
     *
     * @param started whether the JVM exited with code 0
     * @param lines the end of its output
     */
    public record Attempt(boolean started, List<String> lines) {

        public Attempt {
            lines = List.copyOf(lines);
        }
    }
}
