package dev.postage.report.measure;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioLauncher;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.StartScript;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ServiceRunner;
import dev.postage.report.measure.runner.SharedRunState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Creates the runners for one call of an engine. Each runner is for one thread. Closing the factory deletes their
 * files.
 *
 * @param listener is notified of each run
 */
record RunnerFactory(EngineResources resources, Setting setting, Cleanup.Held<Cleanup> files, Listener listener)
        implements AutoCloseable {

    /** This JVM's default heap limit is a quarter of the machine's or container's memory, so this stands for about 3 GB. */
    private static final long MIN_HEAP_LIMIT_BYTES = 700L << 20;

    /**
     * A runner for each of the jobs that the request allows.
     *
     * @throws LaunchException if the broker does not get ready
     */
    List<ScenarioRunner> workers(Request request) throws LaunchException, InterruptedException {
        List<ScenarioRunner> workers = new ArrayList<>();
        while (workers.size() < request.workers()) {
            workers.add(runner(setting.jvm(), request.plans()));
        }
        if (hasSpareCapacity(workers.size())) {
            workers.forEach(ScenarioRunner::startAhead);
        }
        return workers;
    }

    /**
     * Whether JVMs may be started in advance. A JVM that starts ahead of its turn needs a processor of its own, and
     * some memory.
     */
    private static boolean hasSpareCapacity(int workers) {
        Runtime runtime = Runtime.getRuntime();
        return runtime.availableProcessors() >= 2 * workers && runtime.maxMemory() >= workers * MIN_HEAP_LIMIT_BYTES;
    }

    /** A runner that counts by method. */
    NotifyingRunner byMethod(ScenarioPlan plan) throws LaunchException, InterruptedException {
        return new NotifyingRunner(runner(setting.jvm(), List.of(plan)), plan, listener);
    }

    /** A runner that also counts by call path, either in the whole run or only within deliveries. */
    NotifyingRunner byPath(ScenarioPlan plan, boolean wholeRun) throws LaunchException, InterruptedException {
        ChildJvm jvm = wholeRun ? setting.jvm().byPath() : setting.jvm().byPathOfDeliveries();
        return new NotifyingRunner(runner(jvm, List.of(plan)), plan, listener);
    }

    /** @param plans the scenarios that it may run, in order */
    private ScenarioRunner runner(ChildJvm jvm, List<ScenarioPlan> plans) throws LaunchException, InterruptedException {
        SharedRunState state = resources.shared(jvm);
        ScenarioLauncher launcher = plans.stream().anyMatch(ScenarioPlan::needsBroker)
                ? resources.launcherWithBroker(state, plans.getFirst())
                : resources.launcherWithoutBroker();
        return new ScenarioRunner(state, launcher, setting.output(), newFolder());
    }

    /**
     * Prepares a service for its load. If it has a start script, that runs once now.
     *
     * @throws LaunchException if the JVM that the script starts cannot be found out
     */
    ServiceRounds service(ScenarioPlan plan) throws LaunchException, InterruptedException {
        Consumer<String> warnings = warning -> listener.warning(plan.name() + ": " + warning);
        StartScript script =
                new StartScript(setting.jvm(), resources.launcherWithoutBroker(), setting.output(), warnings);
        return new ServiceRounds(this, script.resolve(plan), listener);
    }

    ServiceRunner serviceRunner(boolean byPath) throws LaunchException {
        SharedRunState state = resources.shared(byPath ? setting.jvm().byPath() : setting.jvm());
        return new ServiceRunner(state, resources.launcherWithoutBroker(), setting.output(), newFolder());
    }

    /** A temporary folder that exists until this factory is closed. */
    Path newFolder() throws LaunchException {
        return TempFolder.make(files.value());
    }

    @Override
    public void close() {
        files.close();
    }
}
