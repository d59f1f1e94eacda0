package dev.postage.report.measure;

import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Messaging;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioLauncher;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.SharedJvms;
import dev.postage.report.measure.runner.SharedRunState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What all calls of an engine share: the broker, the patched JDK and the JVMs of tests. Each is set up on first use.
 * Thread-safe.
 */
final class EngineResources {

    private final Setting setting;
    private final Cleanup cleanup;
    private final Map<ChildJvm, SharedRunState> shared = new HashMap<>();
    private Optional<Messaging> messaging = Optional.empty();
    private Optional<SharedJvms> sharedJvms = Optional.empty();

    /** @param cleanup ends the processes that the engine starts */
    EngineResources(Setting setting, Cleanup cleanup) {
        this.setting = setting;
        this.cleanup = cleanup;
    }

    /**
     * Begins a call of the engine. The caller closes the result.
     *
     * @throws LaunchException if the engine is closed
     */
    RunnerFactory runners(Listener listener) throws LaunchException {
        return new RunnerFactory(this, setting, cleanup.hold(Cleanup::new, Cleanup::close), listener);
    }

    /**
     * A runner without the agent, whose files exist until the engine is closed.
     *
     * @param longer added to the time limit of a run
     */
    PlainRunner uncounted(ScenarioPlan plan, Duration longer) throws LaunchException, InterruptedException {
        if (BenchmarkCase.isOne(plan)) {
            throw new LaunchException("Postage only counts benchmarks. To time or profile one, run it with JMH itself");
        }
        Optional<Messaging> broker = plan.needsBroker() ? messaging() : Optional.empty();
        return new PlainRunner(
                plainJvm(), new ScenarioLauncher(broker, setting.timeLimit().plus(longer), cleanup));
    }

    /** The JVMs that tests share; always the same object. */
    synchronized SharedJvms sharedJvms() throws LaunchException {
        if (sharedJvms.isEmpty()) {
            sharedJvms = Optional.of(new SharedJvms(shared(setting.jvm()), cleanup));
        }
        return sharedJvms.get();
    }

    synchronized SharedRunState shared(ChildJvm jvm) throws LaunchException {
        if (!shared.containsKey(jvm)) {
            shared.put(jvm, new SharedRunState(jvm, TempFolder.make(cleanup), setting.timeLimit(), cleanup));
        }
        return shared.get(jvm);
    }

    ScenarioLauncher launcherWithoutBroker() {
        return new ScenarioLauncher(Optional.empty(), setting.timeLimit(), cleanup);
    }

    /**
     * Starting a broker and instrumenting the JDK each take seconds, so the first scenario is prepared meanwhile.
     *
     * @throws LaunchException if the broker does not get ready
     */
    ScenarioLauncher launcherWithBroker(SharedRunState state, ScenarioPlan first)
            throws LaunchException, InterruptedException {
        Thread preparation = new Thread(() -> prepare(state, first), "preparation");
        preparation.start();
        try {
            Optional<Messaging> ready = messaging();
            preparation.join();
            return new ScenarioLauncher(ready, setting.timeLimit(), cleanup);
        } finally {
            // it writes into a folder that is removed if the broker has failed
            preparation.interrupt();
            preparation.join();
        }
    }

    private static void prepare(SharedRunState state, ScenarioPlan plan) {
        try {
            state.prepare(plan);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Optional<Messaging> messaging() throws LaunchException, InterruptedException {
        if (messaging.isEmpty() && setting.broker().isPresent()) {
            Broker broker = setting.broker().get();
            PlainJvm jvm = plainJvm();
            messaging = Optional.of(new Messaging(broker.start(jvm, cleanup), broker.feeder(), jvm, cleanup));
        }
        return messaging;
    }

    private PlainJvm plainJvm() throws LaunchException {
        return PlainJvm.like(setting.jvm(), TempFolder.make(cleanup));
    }
}
