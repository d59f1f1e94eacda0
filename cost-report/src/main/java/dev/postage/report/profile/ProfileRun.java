package dev.postage.report.profile;

import dev.postage.report.console.Console;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Progress;
import dev.postage.report.console.Session;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.ExactCost;
import dev.postage.report.measure.timing.ProfiledEvent;
import dev.postage.report.measure.timing.Profiler;
import dev.postage.report.measure.timing.SampledProfile;
import dev.postage.report.measure.timing.Sampler;
import dev.postage.report.runs.ThreadFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Samples a scenario or program and writes the graph.
 *
 * <p>The graph leaves out the warm-up and the threads that are not counted, whereas a {@code .jfr} file has everything.
 * The comparison of counted and really allocated bytes may miss the last 20 ms of allocation.
 *
 * @param time how long to sample after the warm-up, roughly
 * @param flightRecorder whether to use the Flight Recorder even if async-profiler works
 * @param countsToo whether allocations are also counted exactly, which shows what the JIT removed
 */
public record ProfileRun(ProfiledEvent event, Duration time, boolean flightRecorder, boolean countsToo) {
    /** The file name extension of the recording itself. */
    public static final String RECORDING = ".jfr";

    /**
     * Samples, writes the file, and prints a summary.
     *
     * @param messages how many the sampled JVM handles; by default as many as fit into the time
     * @throws LaunchException if a run fails
     * @throws IOException if a recording cannot be read or the file cannot be written
     */
    public void write(Session session, GraphSubject subject, Optional<Long> messages, FlameOutput output)
            throws LaunchException, IOException, InterruptedException {
        Engine engine = subject.engine(session);
        ScenarioPlan plan = session.timed(subject.plan());
        if (plan.rules().threads().isByDeliveries()) {
            // samples know nothing of deliveries, and the exact counts have to cover the same threads
            plan = plan.counting(ThreadFilter.standard());
        }
        SampledProfile profile = sample(engine, plan, messages, session.console());
        Optional<ExactCost> exact = Optional.empty();
        if (countsToo) {
            try (ConsoleProgress progress = session.progress()) {
                exact = Optional.of(
                        engine.exactCost(plan, subject.messages().choose(engine, plan, progress), progress));
            }
        }
        ProfileReport report = ProfileReport.of(
                plan.name(),
                profile,
                subject.owners(),
                subject.ownFrames(profile.taken().tree()),
                exact);
        write(report, output, session.console());
        new ProfileNotes(report).sentences().forEach(session.console().out()::println);
    }

    private SampledProfile sample(Engine engine, ScenarioPlan plan, Optional<Long> messages, Console console)
            throws LaunchException, IOException, InterruptedException {
        try (Progress.Activity activity = console.progress().begin("preparing the profiler")) {
            Profiler profiler = profiler(engine.uncounted(plan, time.multipliedBy(3)), plan, activity);
            activity.describe("sampling " + plan.name());
            return messages.isPresent() ? profiler.of(messages.get()) : profiler.lasting(time);
        }
    }

    private Profiler profiler(PlainRunner runner, ScenarioPlan plan, Progress.Activity activity)
            throws LaunchException, InterruptedException {
        Sampler sampler = flightRecorder ? new Sampler.FlightRecorder("as requested") : Sampler.choose(event, runner);
        return new Profiler(
                runner,
                plan,
                event,
                sampler,
                messages -> activity.describe("sampling " + plan.name() + " with n = " + messages));
    }

    private static void write(ProfileReport report, FlameOutput output, Console console) throws IOException {
        if (output.format().isPresent()) {
            output.write(report.graph()).ifPresent(console::note);
        } else {
            OutputFile.copy(report.profile().recording(), output.file());
        }
    }
}
