package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.timing.SampledProfile.Window;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Samples one scenario. Short runs estimate the time per message and define the warm-up; longer runs are then sampled.
 */
public final class Profiler {
    private static final long FIRST_RUN_MESSAGES = 1_000;
    private static final long GROWTH = 8;
    private static final long MAX_MESSAGES = 1_000_000_000;

    /** How many messages of half a kilobyte safely fit into a broker with a heap of 64 MB. */
    private static final long MAX_IN_QUEUE = 50_000;

    /** Startup times vary, so a run must take this much longer than the previous one to show the time per message. */
    private static final long MIN_DIFFERENCE_MS = 1_000;

    private static final int MAX_JVMS = 10;

    /** On a busy machine, a short run can end before the recorder's own thread has had a turn. */
    private static final int MAX_ATTEMPTS = 3;

    private final PlainRunner runner;
    private final ScenarioPlan plan;
    private final ProfiledEvent event;
    private final Sampler sampler;
    private final LongConsumer begins;
    private final SampledThreads threads;

    /**
     * The part of a run that is not sampled: as many messages as a shorter run handled in total.
     *
     * @param messages their number
     * @param run the allocations of that shorter run
     */
    private record WarmUp(long messages, AllocationTimeline run) {}

    /**
     * @param sampler what takes the samples
     * @param begins gets the number of messages whenever a run begins
     */
    public Profiler(PlainRunner runner, ScenarioPlan plan, ProfiledEvent event, Sampler sampler, LongConsumer begins) {
        this.runner = runner;
        this.plan = plan;
        this.event = event;
        this.sampler = sampler;
        this.begins = begins;
        this.threads = new SampledThreads(plan.rules().threads());
    }

    /**
     * Samples one JVM that handles a given number of messages.
     *
     * @param messages at least 2; up to half of them are its warm-up
     * @throws LaunchException if a run fails
     * @throws IOException if a recording cannot be read or saved
     */
    public SampledProfile of(long messages) throws LaunchException, IOException, InterruptedException {
        long first = Math.min(FIRST_RUN_MESSAGES * GROWTH, messages / 2);
        return after(first, messages - first);
    }

    /**
     * Samples one JVM after a given warm-up.
     *
     * @param warmUp how many messages are not sampled, at least 1
     * @param messages how many follow them, at least 1
     * @throws LaunchException if a run fails
     * @throws IOException if a recording cannot be read or saved
     */
    public SampledProfile after(long warmUp, long messages) throws LaunchException, IOException, InterruptedException {
        return sampled(new WarmUp(warmUp, run(warmUp)), messages, messages, Duration.ZERO);
    }

    /** The largest number of messages for one uncounted run of a scenario. */
    public static long mostMessages(ScenarioPlan plan) {
        return plan.needsQueue() ? MAX_IN_QUEUE : MAX_MESSAGES;
    }

    /**
     * Samples for some time: in one JVM, or in several if a queue cannot hold enough messages.
     *
     * @param time roughly how long to sample after the warm-up
     * @throws LaunchException if a run fails
     * @throws IOException if a recording cannot be read or saved
     */
    public SampledProfile lasting(Duration time) throws LaunchException, IOException, InterruptedException {
        long most = mostMessages(plan);
        long messages = FIRST_RUN_MESSAGES;
        AllocationTimeline shorter = run(messages);
        while (true) {
            long more = messages * GROWTH;
            AllocationTimeline longer = run(more);
            long tookMs =
                    Duration.ofNanos(longer.lastedNs() - shorter.lastedNs()).toMillis();
            if (tookMs >= MIN_DIFFERENCE_MS || more * GROWTH > most) {
                long wanted = (more - messages) * time.toMillis() / Math.max(1, tookMs);
                long capacity = most - more;
                return sampled(new WarmUp(more, longer), Math.min(capacity, Math.max(more, wanted)), capacity, time);
            }
            messages = more;
            shorter = longer;
        }
    }

    /**
     * @param wanted how many messages come after the warm-up in the first JVM
     * @param capacity the maximum for one JVM
     */
    private SampledProfile sampled(WarmUp warmUp, long wanted, long capacity, Duration time)
            throws LaunchException, IOException, InterruptedException {
        SampleAggregator samples = new SampleAggregator(event, threads);
        Path recording = runner.folder().resolve("all.jfr");
        List<Window> windows = new ArrayList<>();
        long more = wanted;
        long leftMs = time.toMillis();
        do {
            AllocationTimeline run = run(warmUp.messages() + more);
            long fromNs = run.doneNs(warmUp.run(), more);
            samples.add(Recording.read(recording()), fromNs);
            append(recording(), recording);
            long bytes = run.bytes() - warmUp.run().bytes();
            Window window = new Window(warmUp.messages(), more, run.endNs() - fromNs, bytes);
            windows.add(window);
            leftMs -= window.lastedMs();
            // messages may be faster than the warm-up suggested
            more = Math.min(capacity, Math.max(more, more * Math.max(0, leftMs) / Math.max(1, window.lastedMs())));
        } while (leftMs > time.toMillis() / 4 && windows.size() < MAX_JVMS);
        return new SampledProfile(runner.java().feature(), event, sampler, samples.samples(), windows, recording);
    }

    private AllocationTimeline run(long messages) throws LaunchException, IOException, InterruptedException {
        begins.accept(messages);
        List<String> options = new ArrayList<>();
        switch (sampler) {
            case Sampler.AsyncProfiler profiler -> {
                options.add(profiler.option(event, recording()));
                options.addAll(FlightRecorderSettings.options(flight(), List.of()));
            }
            case Sampler.FlightRecorder _ ->
                options.addAll(FlightRecorderSettings.options(flight(), event.flightEvents()));
        }
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            runner.run(plan, messages, options);
            Optional<AllocationTimeline> timeline = AllocationTimeline.of(Recording.read(flight()), threads);
            if (timeline.isPresent()) {
                return timeline.get();
            }
        }
        throw new LaunchException(
                "the program ended before the Flight Recorder took its first reading. Profile more messages");
    }

    private Path flight() {
        return runner.folder().resolve("flight.jfr");
    }

    private Path recording() {
        return switch (sampler) {
            case Sampler.AsyncProfiler _ -> runner.folder().resolve("sampled.jfr");
            case Sampler.FlightRecorder _ -> flight();
        };
    }

    /** Concatenated recordings are a valid recording. */
    private static void append(Path recording, Path all) throws IOException {
        try (OutputStream out = Files.newOutputStream(all, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            Files.copy(recording, out);
        }
    }
}
