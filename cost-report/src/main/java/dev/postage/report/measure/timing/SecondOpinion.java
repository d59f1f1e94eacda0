package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Listener;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Times programs that have been counted, one JVM at a time. A program that cannot be timed gets a note, never an
 * exception. Not thread-safe.
 */
public final class SecondOpinion {
    /** Typical for one program; the real number is only known afterwards. */
    private static final int EXPECTED_RUNS = 18;

    private final Engine engine;
    private final Listener listener;
    private final Map<ScenarioPlan, Stopwatch> stopwatches = new HashMap<>();

    /** @param listener receives the progress */
    public SecondOpinion(Engine engine, Listener listener) {
        this.engine = engine;
        this.listener = listener;
    }

    /** Times each of these scenarios that the report has counts for. */
    public List<Timing> of(Result report, List<ScenarioPlan> plans) throws InterruptedException {
        List<Timing> timings = new ArrayList<>();
        for (ScenarioPlan plan : plans) {
            Optional<Measured> measured = report.measured(plan.name());
            if (measured.isPresent()) {
                listener.scenarioBegins("timing " + plan.name(), plans.indexOf(plan) + 1, plans.size());
                long messages = measured.get().costs().runs().getFirst().size().asked();
                timings.add(Timings.of(plan, time(new Subject(plan, messages)), Optional.empty()));
            }
        }
        return timings;
    }

    /** Times the two sides of an upgrade in turns, so that a drift of the machine affects both alike. */
    public Timing compare(Subject before, Subject now) throws InterruptedException {
        listener.begins(2 * EXPECTED_RUNS);
        TimedProgram old = new TimedProgram(before.messages());
        TimedProgram present = new TimedProgram(now.messages());
        while (present.failure().isEmpty() && (present.wantsMore() || old.wantsMore())) {
            addPair(old, before);
            addPair(present, now);
        }
        return Timings.of(now.plan(), present, Optional.of(old));
    }

    /** Times one program. */
    public TimedProgram time(Subject subject) throws InterruptedException {
        listener.begins(EXPECTED_RUNS);
        TimedProgram program = new TimedProgram(subject.messages());
        while (program.wantsMore()) {
            addPair(program, subject);
        }
        return program;
    }

    private void addPair(TimedProgram program, Subject subject) throws InterruptedException {
        ScenarioPlan plan = subject.plan();
        if (plan.isService()) {
            program.fail("a service under load can only be counted");
        } else if (!plan.needsQueue() && !plan.program().mentions(ScenarioPlan.DELIVERIES)) {
            program.fail("the program's arguments contain no {n}, so it cannot be given more messages");
        }
        try {
            if (program.failure().isEmpty()) {
                subject.preparation().run();
                program.addPair(stopwatch(plan), Profiler.mostMessages(plan));
            }
        } catch (LaunchException e) {
            program.fail(e.getMessage());
        }
    }

    private Stopwatch stopwatch(ScenarioPlan plan) throws LaunchException, InterruptedException {
        if (!stopwatches.containsKey(plan)) {
            stopwatches.put(plan, new ProbedJvm(engine.uncounted(plan, Duration.ZERO), plan, listener));
        }
        return stopwatches.get(plan);
    }
}
