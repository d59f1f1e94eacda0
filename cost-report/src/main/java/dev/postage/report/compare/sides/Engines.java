package dev.postage.report.compare.sides;

import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Listener;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.Request;
import dev.postage.report.verdict.Report;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Creates engines with the user's settings and shows their progress. The command line implements it. */
public interface Engines {
    /** The time limit of a program on the command line. It may be slow, and its user can stop it. */
    Duration PROGRAM_TIME_LIMIT = Duration.ofMinutes(10);

    /** Shows the progress of runs until it is closed. */
    interface Display extends Listener, AutoCloseable {
        /** Shows the output of a failed program only for the scenarios with these names. */
        void quoteOnly(Predicate<String> scenarios);

        @Override
        void close();
    }

    /** Returns the plan with the clock that the user asked for, if any. */
    ScenarioPlan timed(ScenarioPlan plan);

    /** Creates an engine for a program on the command line. */
    default Engine engine() throws LaunchException {
        return engine(PROGRAM_TIME_LIMIT, Optional.empty(), Optional.empty());
    }

    /** Creates an engine for a program on the command line whose output goes to this stream. */
    Engine engine(PrintStream output) throws LaunchException;

    /**
     * Creates an engine for any scenario.
     *
     * @param timeLimit the limit for one run, unless the user has set one
     * @param baselineMode the mode that the baseline was measured in, which is the default
     * @throws LaunchException if the JVM cannot be measured
     */
    Engine engine(Duration timeLimit, Optional<Broker> broker, Optional<String> baselineMode) throws LaunchException;

    /** Measures a request. If it has to start again with fewer messages, {@code beforeRestart} runs first. */
    Report report(Engine engine, Request request, MessageCount messages, Runnable beforeRestart)
            throws LaunchException, InterruptedException;

    /** Opens a display, which the caller closes. */
    Display progress();

    /** Shows which side the following runs belong to, and what they are for. */
    void step(String description);

    /** Shows a warning at once. */
    void note(String sentence);

    /** The folder of the JDK that runs the programs. */
    Path javaHome();

    /** Returns engines that use another JDK, or nothing if the user has chosen one. */
    Optional<Engines> on(JavaHome jdk);
}
