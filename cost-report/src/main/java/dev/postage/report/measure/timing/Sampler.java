package dev.postage.report.measure.timing;

import dev.postage.report.launch.AgentPath;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.measure.recording.AsyncProfilerLibrary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The profiler that takes the samples. */
public sealed interface Sampler {

    /**
     * Async-profiler.
     *
     * @param library its native part, as a file
     */
    record AsyncProfiler(Path library) implements Sampler {
        private static final String ERROR = "[ERROR] ";
        private static final String HEADLINE = "Error occurred during initialization";

        /** Starts a JVM with the profiler, and returns the error if that fails. */
        private Optional<String> startFailure(ProfiledEvent event, PlainRunner runner)
                throws LaunchException, InterruptedException {
            Path recording = runner.folder().resolve("attempt.jfr");
            PlainRunner.Attempt attempt = runner.attempt(List.of(option(event, recording)));
            // if the profiler rejects the event, the JVM carries on without it
            Optional<String> error = attempt.lines().stream()
                    .filter(line -> attempt.started() ? line.startsWith(ERROR) : !line.startsWith(HEADLINE))
                    .map(line -> line.replace(ERROR, ""))
                    .findFirst();
            return attempt.started() ? error : Optional.of(error.orElse("it printed nothing"));
        }

        /** The option that starts it with a JVM; it writes the recording when the JVM ends. */
        String option(ProfiledEvent event, Path recording) {
            return "-agentpath:" + library + "=start," + event.arguments() + ",jfr," + AsyncProfilerLibrary.NO_SECRETS
                    + ",file=" + recording;
        }
    }

    /**
     * The JDK's Flight Recorder.
     *
     * @param reason why it is not async-profiler
     */
    record FlightRecorder(String reason) implements Sampler {}

    /**
     * Chooses async-profiler if a JVM starts with it, and the Flight Recorder otherwise.
     *
     * @throws LaunchException if no JVM can be started
     */
    static Sampler choose(ProfiledEvent event, PlainRunner runner) throws LaunchException, InterruptedException {
        AsyncProfilerLibrary library = AsyncProfilerLibrary.ofThisMachine();
        Optional<Path> file = library.unpacked(runner.folder());
        if (file.isEmpty()) {
            return new FlightRecorder("because async-profiler has no library for " + library.platform());
        }
        AsyncProfiler profiler = new AsyncProfiler(AgentPath.loadable(file.get()));
        Optional<String> failure = profiler.startFailure(event, runner);
        return failure.isEmpty()
                ? profiler
                : new FlightRecorder("because async-profiler does not run here (" + failure.get() + ")");
    }
}
