package dev.postage.report.console;

import dev.postage.report.config.selection.UsageException;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.Setting;
import dev.postage.report.verdict.Report;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates engines with the user's settings, and runs them with a progress display. Engines end with the command. */
public record Session(JvmSettings settings, Console console, Cleanup cleanup) {
    /** The time limit of a program on the command line. It may be slow, and its user can stop it. */
    public static final Duration PROGRAM_TIME_LIMIT = Duration.ofMinutes(10);

    /** Returns the plan with the clock that the user asked for, if any. */
    public ScenarioPlan timed(ScenarioPlan plan) {
        return settings.clock().map(plan::timed).orElse(plan);
    }

    /**
     * The JDK in this folder; by default that of {@code JAVA_HOME}, or the one that Postage was started with.
     *
     * @throws UsageException if the chosen folder holds no supported JDK
     */
    public static JavaHome java(Optional<Path> asked, Console console) {
        try {
            return JavaHome.choose(asked.map(console.directory()::resolve), console.environment());
        } catch (LaunchException e) {
            throw new UsageException(e.getMessage());
        }
    }

    /** The folder of the JDK that runs the programs. */
    public Path javaHome() {
        return java(settings.java(), console).home();
    }

    /** A copy with another JDK; empty if the user has chosen one. */
    public Optional<Session> on(JavaHome jdk) {
        JvmSettings moved = new JvmSettings(
                settings.mode(),
                Optional.of(jdk.home()),
                settings.timeLimit(),
                settings.clock(),
                settings.showsOutput());
        return settings.java().isPresent() ? Optional.empty() : Optional.of(new Session(moved, console, cleanup));
    }

    /** Shows a warning at once. */
    public void note(String sentence) {
        console.note(sentence);
    }

    /** Shows which side the following runs belong to, and what they are for. */
    public void step(String description) {
        console.progress().step(description);
    }

    /** Creates an engine for a program on the command line whose output goes to this stream. */
    public Engine engine(PrintStream output) throws LaunchException {
        return hold(new Setting(
                jvm(Optional.empty()), settings.timeLimit().orElse(PROGRAM_TIME_LIMIT), Optional.empty(), output));
    }

    /** Creates an engine for a program on the command line. */
    public Engine engine() throws LaunchException {
        return engine(PROGRAM_TIME_LIMIT, Optional.empty(), Optional.empty());
    }

    /**
     * Creates an engine for any scenario.
     *
     * @param timeLimit the limit for one run, unless the user has set one
     * @param baselineMode the mode that the baseline was measured in, which is the default
     * @throws LaunchException if the JVM cannot be measured
     */
    public Engine engine(Duration timeLimit, Optional<Broker> broker, Optional<Mode> baselineMode)
            throws LaunchException {
        PrintStream output = settings.showsOutput() ? console.err() : Processes.discarding();
        return hold(new Setting(jvm(baselineMode), settings.timeLimit().orElse(timeLimit), broker, output));
    }

    /**
     * Runs {@link Engine#report} with a progress display.
     *
     * @throws LaunchException if something that all scenarios need fails
     */
    public Report report(Engine engine, Request request) throws LaunchException, InterruptedException {
        try (ConsoleProgress progress = progress()) {
            return engine.report(request, progress);
        }
    }

    /** Measures a request. If it has to start again with fewer messages, {@code beforeRestart} runs first. */
    public Report report(Engine engine, Request request, MessageCount messages, Runnable beforeRestart)
            throws LaunchException, InterruptedException {
        return report(engine, request, messages, beforeRestart, Optional.empty());
    }

    /** Measures a request with a preview, which gets the results before their source lines are measured. */
    public Report report(
            Engine engine,
            Request request,
            MessageCount messages,
            Runnable beforeRestart,
            Optional<Consumer<Report>> preview)
            throws LaunchException, InterruptedException {
        try (ConsoleProgress progress = progress().showing(preview)) {
            Optional<Report> report = messages.measure(engine, request, progress);
            while (report.isEmpty()) {
                beforeRestart.run();
                report = messages.measure(engine, request, progress);
            }
            return report.get();
        }
    }

    /** Opens a display, which the caller closes. */
    public ConsoleProgress progress() {
        return new ConsoleProgress(console);
    }

    private Engine hold(Setting setting) throws LaunchException {
        return cleanup.hold(() -> new Engine(setting), Engine::close).value();
    }

    private ChildJvm jvm(Optional<Mode> baselineMode) throws LaunchException {
        JavaHome home = java(settings.java(), console);
        Optional<Mode> asked = settings.mode().or(() -> baselineMode);
        Mode mode = asked.orElseGet(() -> Mode.quickest(home));
        ChildJvm jvm = Setting.jvm(home, mode, console.environment());
        if (!mode.exactOn(home)) {
            throw new UsageException(whyNotFast(home) + ". Use --mode xint");
        }
        if (asked.isEmpty() && mode == Mode.XINT) {
            console.note("note: counting in the interpreter, which is slower: " + whyNotFast(home));
        }
        return jvm;
    }

    private static String whyNotFast(JavaHome java) {
        return "fast mode may not be exact on the JDK in " + java.home() + ", because " + Mode.whyNotFast(java);
    }
}
