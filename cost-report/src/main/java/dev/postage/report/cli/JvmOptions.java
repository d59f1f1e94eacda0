package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Mode;
import dev.postage.report.session.JvmSettings;
import dev.postage.report.session.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the JVM that programs are measured in. */
final class JvmOptions {

    @Option(
            names = "--mode",
            paramLabel = "xint|fast",
            description =
                    "How the program runs: fast with a JIT, xint in the interpreter, which takes longer and counts the"
                            + " same. Default: that of the baseline, else fast, where the JVM allows it.")
    private Optional<Mode> mode = Optional.empty();

    @Option(
            names = "--java",
            paramLabel = "HOME",
            description =
                    "Folder of the JDK that runs the measured program. Default: JAVA_HOME, else the one running now.")
    private Optional<Path> java = Optional.empty();

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "How long one run may take, as in 500ms, 60s or 5min.")
    private Optional<Duration> timeLimit = Optional.empty();

    @Option(
            names = "--clock",
            paramLabel = "work|real",
            description =
                    "The program's clock: work moves on with each message, from a date that is always the same; real is the"
                            + " machine's. Default: that of the baseline, else work.")
    private Optional<Clock> clock = Optional.empty();

    @Option(
            names = "--show-output",
            description =
                    "Show what the measured programs print. Without it you see only the last lines of one that failed.")
    private boolean showsOutput;

    Session session(Console console, Cleanup cleanup) {
        return new Session(new JvmSettings(mode, java, timeLimit, clock, showsOutput), console, cleanup);
    }
}
