package dev.postage.report.cli.options;

import dev.postage.report.console.Console;
import dev.postage.report.console.JvmSettings;
import dev.postage.report.console.Session;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the JVM that programs are measured in. */
public final class JvmOptions {

    @Option(
            names = "--mode",
            paramLabel = "xint|fast",
            description = "fast uses the JIT, and xint only the interpreter. Both give the"
                    + " same counts. Default: as in the baseline, otherwise fast if the JVM supports it.")
    private Optional<Mode> mode = Optional.empty();

    @Option(
            names = "--java",
            paramLabel = "HOME",
            description =
                    "The JDK that runs the measured program. Default: JAVA_HOME, otherwise the JDK that starts Postage.")
    private Optional<Path> java = Optional.empty();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "The timeout for each run, such as 500ms, 60s or 5min. Default: 10min for a program"
                    + " after '--', 60s for a benchmark, and the timeLimit in postage.yaml for a scenario.")
    private Optional<Duration> timeLimit = Optional.empty();

    @Option(
            names = "--clock",
            paramLabel = "work|real",
            description = "The clock that the program sees: 'work' is a virtual clock that advances with each"
                    + " message, and 'real' is the system clock. Default: as in the baseline, otherwise work.")
    private Optional<Clock> clock = Optional.empty();

    @Option(
            names = "--show-output",
            description = "Show the output of the measured programs. By default, only the last lines of a failed"
                    + " program are shown.")
    private boolean showsOutput;

    public Session session(Console console, Cleanup cleanup) {
        return new Session(new JvmSettings(mode, java, timeLimit, clock, showsOutput), console, cleanup);
    }
}
