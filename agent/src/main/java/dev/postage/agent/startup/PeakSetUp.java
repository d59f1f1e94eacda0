package dev.postage.agent.startup;

import dev.postage.agent.boot.PostagePeak;
import dev.postage.agent.heap.PeakMeter;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.agent.options.AgentOptions;
import dev.postage.agent.options.PeakOptions;
import java.lang.instrument.Instrumentation;
import java.util.Optional;

/** Starts the meter of peak memory. */
public final class PeakSetUp {
    private PeakSetUp() {}

    /** Empty unless the options ask for one. The later half of the planned messages is steady. */
    public static Optional<PeakMeter> install(Instrumentation instrumentation, AgentOptions options) {
        if (options.peak().isEmpty()) {
            return Optional.empty();
        }
        BootClasses.open(instrumentation, Object.class, "java.lang.ref");
        PeakOptions peak = options.peak().get();
        PeakMeter meter = new PeakMeter(
                peak.file(),
                Math.max(options.expected(), options.iterations()) / 2,
                peak.message(),
                peak.bytes(),
                new ClassPrefixes(peak.own()));
        if (!options.deliveries().isEmpty()) {
            PostagePeak.use(meter, PostagePeak.DELIVERY);
        } else {
            PostagePeak.use(meter, options.inside().isEmpty() ? PostagePeak.ITERATION : PostagePeak.CALL);
        }
        return Optional.of(meter);
    }
}
