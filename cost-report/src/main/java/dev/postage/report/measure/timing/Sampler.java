package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import java.nio.file.Path;

/** The profiler that takes the samples. */
public sealed interface Sampler {

    /**
     * Async-profiler.
     *
     * @param library its native part, as a file
     */
    record AsyncProfiler(Path library) implements Sampler {
        /** Keeps the command line (bit 0) and the system properties (bit 1) out of the recording. */
        private static final String NO_SECRETS = "jfropts=3";

        /** The option that starts it with a JVM; it writes the recording when the JVM ends. */
        String option(ProfiledEvent event, Path recording) {
            return "-agentpath:" + library + "=start," + event.arguments() + ",jfr," + NO_SECRETS + ",file="
                    + recording;
        }
    }

    /**
     * The JDK's Flight Recorder.
     *
     * @param reason why it is not async-profiler
     */
    record FlightRecorder(String reason) implements Sampler {}

    /**
     * Async-profiler where it works, which is tried with a JVM that does nothing else, and the Flight Recorder where it does
     * not.
     *
     * @throws LaunchException if no JVM can be started
     */
    static Sampler choose(ProfiledEvent event, PlainRunner runner) throws LaunchException, InterruptedException {
        return new SamplerSelector(AsyncProfilerLibrary.ofThisMachine(), runner).of(event);
    }
}
