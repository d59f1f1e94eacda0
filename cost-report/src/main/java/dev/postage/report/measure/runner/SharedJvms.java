package dev.postage.report.measure.runner;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.runs.Run;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Runs tests with {@code @MessageCost} in {@linkplain SharedJvm shared JVMs}, which it starts and ends as needed. Not thread-safe. */
public final class SharedJvms {
    /** A test with other JVM options or requested metrics needs another JVM, and should not evict the one that the other tests use. */
    private static final int MAX_JVMS = 2;

    private final SharedRunState shared;
    private final Cleanup cleanup;

    /** The most recently used comes first. */
    private final Deque<Cleanup.Held<SharedJvm>> running = new ArrayDeque<>();

    /** Once a test has needed the real date, others of the project probably do too, and each attempt without costs a JVM. */
    private boolean realDate;

    /** @param cleanup ends the JVMs that are still running */
    public SharedJvms(SharedRunState shared, Cleanup cleanup) {
        this.shared = shared;
        this.cleanup = cleanup;
    }

    /**
     * Starts the JVM that a test will need, without running anything of the test.
     *
     * @throws LaunchException if no JVM can be started
     */
    public void prepare(ScenarioPlan test) throws LaunchException, InterruptedException {
        jvmFor(test);
        shared.prepare(test);
    }

    /**
     * Runs a test once for each delivery.
     *
     * @return empty if that did not work, for whatever reason
     * @throws LaunchException if no JVM can be started
     */
    public Optional<Run> run(ScenarioPlan test, long deliveries) throws LaunchException, InterruptedException {
        Cleanup.Held<SharedJvm> jvm = jvmFor(test);
        try {
            Optional<Run> run = jvm.value().run(test, deliveries);
            // a listener that stayed connected could take the messages of the tests that follow
            if (jvm.value().contacts().reachedOtherProcesses()) {
                end(jvm);
            }
            return run;
        } catch (ProcessException _) {
            ContactLog contacts = jvm.value().contacts();
            boolean lackedRealDate = !realDate && contacts.halted();
            end(jvm);
            contacts.deleteTemporaryFiles(test.program().directory());
            realDate |= lackedRealDate;
            return lackedRealDate ? run(test, deliveries) : Optional.empty();
        }
    }

    private Cleanup.Held<SharedJvm> jvmFor(ScenarioPlan test) throws LaunchException, InterruptedException {
        ScenarioPlan host = SharedJvmPlan.hosting(test);
        Optional<Cleanup.Held<SharedJvm>> found =
                running.stream().filter(jvm -> jvm.value().host().equals(host)).findFirst();
        found.ifPresent(running::remove);
        running.addFirst(found.isPresent() ? found.get() : start(host));
        return running.getFirst();
    }

    private Cleanup.Held<SharedJvm> start(ScenarioPlan host) throws LaunchException, InterruptedException {
        if (running.size() == MAX_JVMS) {
            end(running.getLast());
        }
        PatchedJdk jdk = shared.jdk(host.rules().clock());
        Path folder = TempFolder.make(cleanup);
        return cleanup.hold(() -> new SharedJvm(shared, host, jdk, realDate, folder), SharedJvm::close);
    }

    private void end(Cleanup.Held<SharedJvm> jvm) {
        running.remove(jvm);
        jvm.close();
    }
}
