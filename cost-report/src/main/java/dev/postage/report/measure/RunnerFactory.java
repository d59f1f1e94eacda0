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
import dev.postage.report.launch.StartScript;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ServiceRunner;
import dev.postage.report.measure.runner.SharedJvms;
import dev.postage.report.measure.runner.SharedRunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the runners of an engine. The broker and the patched JDK are shared, and are set up on first use.
 * Thread-safe.
 */
final class RunnerFactory {
    /** This JVM's default heap limit is a quarter of the machine's or container's memory, so this stands for about 3 GB. */
    private static final long MIN_HEAP_LIMIT_BYTES = 700L << 20;

    private final Setting setting;
    private final Cleanup cleanup;
    private final Map<ChildJvm, SharedRunState> shared = new HashMap<>();
    private Optional<Messaging> messaging = Optional.empty();
    private Optional<SharedJvms> sharedJvms = Optional.empty();

    /** @param cleanup ends the processes that this factory starts */
    RunnerFactory(Setting setting, Cleanup cleanup) {
        this.setting = setting;
        this.cleanup = cleanup;
    }

    /**
     * A runner for one thread that counts by method.
     *
     * @param plans the scenarios that it may run, in order
     * @param call deletes its files
     * @throws LaunchException if the broker does not get ready
     */
    ScenarioRunner counting(List<ScenarioPlan> plans, Cleanup call) throws LaunchException, InterruptedException {
        return runner(setting.jvm(), plans, call);
    }

    /** A runner that also counts by call path. */
    ScenarioRunner byPath(ScenarioPlan plan, TreeShape shape, Cleanup call)
            throws LaunchException, InterruptedException {
        ChildJvm jvm = shape.wholeRun() ? setting.jvm().byPath() : setting.jvm().byPathOfDeliveries();
        return runner(jvm, List.of(plan), call);
    }

    /**
     * The scenario with the JVM that its start script starts, if it has one.
     *
     * @throws LaunchException if that cannot be found out
     */
    ScenarioPlan withoutScript(ScenarioPlan plan, Listener listener) throws LaunchException, InterruptedException {
        ScenarioLauncher launcher = new ScenarioLauncher(Optional.empty(), setting.timeLimit(), cleanup);
        return new StartScript(
                        setting.jvm(),
                        launcher,
                        setting.output(),
                        warning -> listener.warning(plan.name() + ": " + warning))
                .resolve(plan);
    }

    /** A runner for a service. */
    ServiceRunner service(boolean byPath, Cleanup call) throws LaunchException {
        ScenarioLauncher launcher = new ScenarioLauncher(Optional.empty(), setting.timeLimit(), cleanup);
        return new ServiceRunner(
                shared(byPath ? setting.jvm().byPath() : setting.jvm()),
                launcher,
                setting.output(),
                TempFolder.make(call));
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
        return new ScenarioLauncher(broker, setting.timeLimit().plus(longer), cleanup)
                .uncounted(PlainJvm.like(setting.jvm(), TempFolder.make(cleanup)));
    }

    /** The JVMs that tests share; always the same object. */
    synchronized SharedJvms sharedJvms() throws LaunchException {
        if (sharedJvms.isEmpty()) {
            sharedJvms = Optional.of(new SharedJvms(shared(setting.jvm()), cleanup));
        }
        return sharedJvms.get();
    }

    private ScenarioRunner runner(ChildJvm jvm, List<ScenarioPlan> plans, Cleanup call)
            throws LaunchException, InterruptedException {
        SharedRunState state = shared(jvm);
        Optional<Messaging> broker = plans.stream().anyMatch(ScenarioPlan::needsBroker)
                ? messagingWhilePreparing(state, plans.get(0))
                : Optional.empty();
        ScenarioLauncher launcher = new ScenarioLauncher(broker, setting.timeLimit(), cleanup);
        return new ScenarioRunner(state, launcher, setting.output(), TempFolder.make(call));
    }

    private synchronized SharedRunState shared(ChildJvm jvm) throws LaunchException {
        if (!shared.containsKey(jvm)) {
            shared.put(jvm, new SharedRunState(jvm, TempFolder.make(cleanup), setting.timeLimit(), cleanup));
        }
        return shared.get(jvm);
    }

    /** Starting a broker and instrumenting the JDK each take seconds, so they overlap. */
    private Optional<Messaging> messagingWhilePreparing(SharedRunState state, ScenarioPlan plan)
            throws LaunchException, InterruptedException {
        Thread preparation = new Thread(() -> prepare(state, plan), "preparation");
        preparation.start();
        try {
            Optional<Messaging> ready = messaging();
            preparation.join();
            return ready;
        } finally {
            // it writes into a folder that is removed if the broker has failed
            preparation.interrupt();
            preparation.join();
        }
    }

    private static void prepare(SharedRunState state, ScenarioPlan plan) {
        try {
            state.prepare(plan);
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

    /** A runner for each of the jobs that the request allows. */
    List<ScenarioRunner> workers(Request request, Cleanup call) throws LaunchException, InterruptedException {
        List<ScenarioRunner> workers = new ArrayList<>();
        while (workers.size() < request.workers()) {
            workers.add(counting(request.plans(), call));
        }
        if (hasSpareCapacity(workers.size())) {
            workers.forEach(ScenarioRunner::startAhead);
        }
        return workers;
    }

    /** A JVM that starts ahead of its turn needs a processor of its own, and some memory. */
    private static boolean hasSpareCapacity(int workers) {
        Runtime runtime = Runtime.getRuntime();
        return runtime.availableProcessors() >= 2 * workers && runtime.maxMemory() >= workers * MIN_HEAP_LIMIT_BYTES;
    }
}
