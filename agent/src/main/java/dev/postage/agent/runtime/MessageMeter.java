package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageMessages;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.collect.messages.MessageRecorder;
import dev.postage.agent.collect.messages.MessageSelection;
import dev.postage.agent.heap.PeakMeter;
import dev.postage.agent.library.ClassPrefixes;
import dev.postage.agent.options.AgentOptions;
import dev.postage.agent.options.MessageOptions;
import dev.postage.agent.options.PeakOptions;
import dev.postage.agent.sites.SiteRegistry;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.Optional;

/** The meter of single messages that a JVM has, if any, and the file that it writes. */
public final class MessageMeter {
    private final MessageOptions options;
    private final Instrumentation vm;
    private final CoverageLog coverage;
    private Optional<PeakMeter> peak = Optional.empty();
    private Optional<MessageRecorder> recorder = Optional.empty();

    /**
     * Starts the meter that the options ask for. The later half of the planned messages is steady.
     *
     * @param running the threads that exist before the program starts
     */
    public MessageMeter(
            AgentOptions all, Instrumentation vm, SiteRegistry registry, CoverageLog coverage, Thread[] running) {
        this.options = all.messages();
        this.vm = vm;
        this.coverage = coverage;
        long half = Math.max(all.expected(), all.iterations()) / 2;
        int unit = unit(all);
        if (options.peak().isPresent()) {
            PeakOptions wanted = options.peak().get();

            peak = Optional.of(new PeakMeter(
                    wanted.file(),
                    half,
                    wanted.message(),
                    wanted.bytes(),
                    options.selected(),
                    new ClassPrefixes(wanted.own())));
            PostageMessages.use(peak.get(), unit);
        } else if (all.tree() && !options.only().isEmpty()) {
            PostageMessages.use(new MessageSelection(half, options.selected()), unit);
        } else if (!all.tree() && options.log().isPresent() && half > 0) {
            recorder = Optional.of(new MessageRecorder(registry, unit, Math.toIntExact(half), running));
            PostageMessages.use(recorder.get(), unit);
        }
    }

    private static int unit(AgentOptions options) {
        if (!options.deliveries().isEmpty()) {
            return PostageMessages.DELIVERY;
        }
        return options.inside().isEmpty() ? PostageMessages.ITERATION : PostageMessages.CALL;
    }

    /** Writes the peak memory, before the agent allocates anything for the counts file. The caller must be muted. */
    void writePeak() throws IOException {
        if (peak.isPresent()) {
            peak.get().write();
        }
    }

    /** Writes the cost of each message, once their tasks have ended. The caller must be muted. */
    void writeLog() throws IOException {
        if (recorder.isPresent()) {
            recorder.get().write(options.log().orElseThrow(), new TypeSizes(vm, coverage));
        }
    }
}
