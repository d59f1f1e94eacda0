package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Chooses async-profiler if a JVM starts with it, and the Flight Recorder otherwise. */
record SamplerSelector(AsyncProfilerLibrary library, PlainRunner runner) {
    private static final String ERROR = "[ERROR] ";
    private static final String HEADLINE = "Error occurred during initialization";

    /**
     * Async-profiler if a JVM starts with it, else the Flight Recorder with the reason.
     *
     * @throws LaunchException if no JVM can be started
     */
    Sampler of(ProfiledEvent event) throws LaunchException, InterruptedException {
        Optional<Path> file = library.unpacked(runner.folder());
        if (file.isEmpty()) {
            return new Sampler.FlightRecorder("because async-profiler has no library for " + library.platform());
        }
        Sampler.AsyncProfiler profiler = new Sampler.AsyncProfiler(file.get());
        Path recording = runner.folder().resolve("attempt.jfr");
        PlainRunner.Attempt attempt = runner.attempt(List.of(profiler.option(event, recording)));
        // a JVM goes on without the profiler when that refuses the event
        List<String> refusals = attempt.lines().stream()
                .filter(line -> attempt.started() ? line.startsWith(ERROR) : !line.startsWith(HEADLINE))
                .toList();
        return attempt.started() && refusals.isEmpty() ? profiler : new Sampler.FlightRecorder(reason(refusals));
    }

    private static String reason(List<String> refusals) {
        String said =
                refusals.isEmpty() ? "it printed nothing" : refusals.get(0).replace(ERROR, "");
        return "because async-profiler does not run here (" + said + ")";
    }
}
