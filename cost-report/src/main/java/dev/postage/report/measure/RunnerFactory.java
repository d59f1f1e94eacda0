package dev.postage.report.measure;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Messaging;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.ScenarioRunner;
import dev.postage.report.launch.TempFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts together what runs scenarios. What runners can share is made when the first one needs it. Threads: any. */
final class RunnerFactory {
    private final Setting setting;
    private final Cleanup cleanup;
    private final Map<ChildJvm, ScenarioRunner> first = new HashMap<>();
    private Optional<Messaging> messaging = Optional.empty();

    /** @param cleanup ends all that is started here */
    RunnerFactory(Setting setting, Cleanup cleanup) {
        this.setting = setting;
        this.cleanup = cleanup;
    }

    /**
     * A runner for one thread, that counts by method.
     *
     * @param plans what it may have to run, the first one first
     * @param call removes its files
     * @throws LaunchException when the broker does not get ready
     */
    ScenarioRunner counting(List<ScenarioPlan> plans, Cleanup call) throws LaunchException, InterruptedException {
        return ready(first(setting.jvm()), plans).beside(TempFolder.make(call));
    }

    /** The same that counts by call path too. */
    ScenarioRunner byPath(ScenarioPlan plan, TreeShape shape, Cleanup call)
            throws LaunchException, InterruptedException {
        ChildJvm jvm = shape.wholeRun() ? setting.jvm().byPath() : setting.jvm().byPathOfDeliveries();
        return ready(first(jvm), List.of(plan)).beside(TempFolder.make(call));
    }

    /**
     * One that counts nothing, whose files stay to the end.
     *
     * @param longer how much more time than a counted run it may take
     */
    PlainRunner uncounted(ScenarioPlan plan, Duration longer) throws LaunchException, InterruptedException {
        return first(setting.jvm())
                .with(plan.needsBroker() ? messaging() : Optional.empty())
                .beside(TempFolder.make(cleanup))
                .uncounted(longer);
    }

    private synchronized ScenarioRunner first(ChildJvm jvm) throws LaunchException {
        if (!first.containsKey(jvm)) {
            Path folder = TempFolder.make(cleanup);
            first.put(
                    jvm,
                    new ScenarioRunner(jvm, Optional.empty(), setting.timeLimit(), setting.output(), folder, cleanup));
        }
        return first.get(jvm);
    }

    /** A broker takes seconds to start, and so does weaving the JDK: neither waits for the other. */
    private ScenarioRunner ready(ScenarioRunner runner, List<ScenarioPlan> plans)
            throws LaunchException, InterruptedException {
        if (plans.stream().noneMatch(ScenarioPlan::needsBroker)) {
            return runner;
        }
        Thread early = new Thread(() -> prepare(runner, plans.get(0)), "preparation");
        early.start();
        try {
            ScenarioRunner ready = runner.with(messaging());
            early.join();
            return ready;
        } finally {
            // it writes into a folder that is removed when the broker has failed
            early.interrupt();
            early.join();
        }
    }

    private static void prepare(ScenarioRunner runner, ScenarioPlan plan) {
        try {
            runner.prepare(plan);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Optional<Messaging> messaging() throws LaunchException, InterruptedException {
        if (messaging.isEmpty() && setting.broker().isPresent()) {
            messaging = Optional.of(setting.broker().get().start(setting.jvm(), TempFolder.make(cleanup), cleanup));
        }
        return messaging;
    }
}
