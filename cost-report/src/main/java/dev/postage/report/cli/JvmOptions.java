package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Setting;
import dev.postage.report.process.TimeLimit;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Options on how programs are run. */
final class JvmOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--mode",
            paramLabel = "xint|fast",
            converter = ModeConverter.class,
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
            converter = TimeConverter.class,
            description = "How long one run may take, as in 500ms, 60s or 5min.")
    private Optional<Duration> timeLimit = Optional.empty();

    @Option(
            names = "--clock",
            paramLabel = "work|real",
            converter = ClockConverter.class,
            description =
                    "The program's clock: work moves on with each message, from a date that is always the same; real is the"
                            + " machine's. Default: that of the baseline, else work.")
    private Optional<Clock> clock = Optional.empty();

    @Option(
            names = "--show-output",
            description =
                    "Show what the measured programs print. Without it you see only the last lines of one that failed.")
    private boolean showsOutput;

    /** Folder of the JDK that was asked for. */
    Optional<Path> java() {
        return java;
    }

    /** The clock that was asked for. */
    Optional<Clock> clock() {
        return clock;
    }

    /**
     * What measures in the JVM asked for. It has started nothing, and ends with the command.
     *
     * @param otherwise how long one run may take when nothing else is asked for
     * @param broker where messages come from
     * @param recorded the word for the mode of a baseline, which is taken when no other is asked for
     * @throws LaunchException when there is no agent for that JVM
     */
    Engine engine(
            Console console, Duration otherwise, Optional<Broker> broker, Optional<String> recorded, Cleanup cleanup)
            throws LaunchException {
        ChildJvm jvm = jvm(console, recorded);
        Duration limit = timeLimit.orElse(otherwise);
        Setting setting =
                showsOutput ? new Setting(jvm, limit, broker, console.err()) : new Setting(jvm, limit, broker);
        return cleanup.hold(() -> new Engine(setting), Engine::close).value();
    }

    /** The same for programs without a broker, whose output goes to a place of its own. */
    Engine engine(Console console, Duration otherwise, PrintStream output, Cleanup cleanup) throws LaunchException {
        Setting setting =
                new Setting(jvm(console, Optional.empty()), timeLimit.orElse(otherwise), Optional.empty(), output);
        return cleanup.hold(() -> new Engine(setting), Engine::close).value();
    }

    /** What tells how a measurement goes on, in a way that fits beside what the programs print. */
    ConsoleProgress progress(Console console) {
        return showsOutput ? ConsoleProgress.lines(console) : ConsoleProgress.bar(console);
    }

    private ChildJvm jvm(Console console, Optional<String> recorded) throws LaunchException {
        JavaHome home = home(console);
        boolean interpreted = recorded.filter(Mode.XINT.word()::equals).isPresent();
        Mode chosen = mode.orElseGet(() -> interpreted ? Mode.XINT : Mode.quickest(home));
        ChildJvm jvm = Setting.jvm(home, chosen, console.environment());
        if (!chosen.exactOn(home)) {
            throw new ParameterException(
                    command.commandLine(),
                    "mode fast is not known to be exact with the Java in " + home.home() + ", because "
                            + Mode.whyNotFast(home) + ": use --mode xint");
        }
        if (mode.isEmpty() && chosen == Mode.XINT && !interpreted) {
            console.err()
                    .println(
                            "postage: note: the interpreter counts, which takes longer than mode fast: that is not known to"
                                    + " be exact with the Java in " + home.home() + ", because "
                                    + Mode.whyNotFast(home));
        }
        return jvm;
    }

    private JavaHome home(Console console) {
        try {
            return JavaHome.choose(java.map(console.directory()::resolve), console.environment());
        } catch (LaunchException e) {
            throw new ParameterException(command.commandLine(), e.getMessage());
        }
    }

    /** Reads the word for a mode. */
    static final class ModeConverter implements ITypeConverter<Mode> {
        @Override
        public Mode convert(String text) {
            return chosen(Mode.values(), text);
        }
    }

    /** Reads the word for a clock. */
    static final class ClockConverter implements ITypeConverter<Clock> {
        @Override
        public Clock convert(String text) {
            return chosen(Clock.values(), text);
        }
    }

    /** The one of this name. */
    private static <T> T chosen(T[] values, String text) {
        return Arrays.stream(values)
                .filter(value -> value.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("expected one of "
                        + Arrays.stream(values).map(Object::toString).collect(Collectors.joining(", "))
                        + " but was '" + text + "'"));
    }

    /** Reads a time limit. */
    static final class TimeConverter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return TimeLimit.parse(text)
                    .orElseThrow(() ->
                            new TypeConversionException("expected " + TimeLimit.EXPECTED + " but was '" + text + "'"));
        }
    }
}
