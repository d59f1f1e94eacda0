package dev.postage.report.measure.runner;

import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Processes;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.ProcessException;
import dev.postage.report.launch.process.ServiceProcess;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A measured JVM that runs one test with {@code @MessageCost} after another, so that they share its startup and their Spring
 * context. Earlier tests, the class cache and background compilation can all move its counts, so they are only good for
 * showing that a test still costs what it did in a JVM of its own. One thread uses it; any may close it.
 */
final class SharedJvm implements AutoCloseable {
    /** A test that takes longer gains little from sharing, and one that hangs is reported by its own JVM. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Flags that change the order of class loading, and with it identity hash codes, so no other measured JVM gets them. */
    private static final List<String> QUICK_START = List.of(
            // the JVM's defaults: the tests run the same code again, and nobody waits for the compiler
            "-XX:+BackgroundCompilation",
            "-XX:Tier3InvocationThreshold=200",
            "-XX:Tier3MinInvocationThreshold=100",
            "-XX:Tier3CompileThreshold=2000",
            "-XX:Tier0InvokeNotifyFreqLog=7",
            // the test JVM has just verified the same classes
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    private final SharedRunState shared;
    private final ScenarioPlan host;
    private final AgentFiles files;
    private final ProgramClassCache cache;
    private final boolean realDate;
    private final ServiceProcess process;
    private boolean ready;
    private volatile boolean busy;

    /**
     * Starts the JVM, without waiting for it.
     *
     * @param host from {@link SharedJvmPlan#hosting}
     * @param folder for the agent's files
     * @throws LaunchException if it cannot be started
     */
    SharedJvm(SharedRunState shared, ScenarioPlan host, PatchedJdk jdk, boolean realDate, Path folder)
            throws LaunchException {
        this.shared = shared;
        this.host = host;
        this.realDate = realDate || !jdk.hasWorkClock(host.program());
        files = AgentFiles.in(folder);
        files.deleteCounts();
        files.deleteInstrumented();
        cache = new ProgramClassCache(shared.jvm(), host, files.instrumented());
        cache.restore();
        try {
            process = ServiceProcess.startMarked(host.name(), SharedJvmPlan.MARKER, command(jdk));
        } catch (ProcessException e) {
            throw Processes.failure(e);
        }
    }

    private Command command(PatchedJdk jdk) throws LaunchException {
        ChildJvm jvm = shared.jvm();
        String agent = new AgentArguments(jvm.agent(), host, files, jdk).flag(1, realDate, List.of());
        Command usual = JvmCommands.measured(jvm, host, host.program(), jdk.options(host.program()), agent);
        List<String> words = new ArrayList<>(usual.words());
        words.addAll(words.indexOf(agent), QUICK_START);
        return new Command(words, usual.environment(), usual.directory());
    }

    /** The plan that it was started with. */
    ScenarioPlan host() {
        return host;
    }

    /**
     * Runs a test once for each delivery.
     *
     * @return empty if the test failed or its counts are unusable
     * @throws ProcessException if the JVM has ended or hangs; it is of no further use then
     */
    Optional<Run> run(ScenarioPlan test, long deliveries)
            throws ProcessException, LaunchException, InterruptedException {
        busy = true;
        if (!ready) {
            process.awaitReady(LIMIT);
            ready = true;
        }
        String outcome = process.request(SharedJvmPlan.request(test, deliveries, files.counts()), "run a test", LIMIT);
        busy = false;
        // for the JVM of its own that the test may need next
        cache.store();
        files.deleteInstrumented();
        try {
            return outcome.equals("passed") ? Optional.of(read(test, deliveries)) : Optional.empty();
        } catch (IOException | RunException _) {
            // a JVM of the test's own will run into the same problem, and explain it
            return Optional.empty();
        }
    }

    private Run read(ScenarioPlan test, long deliveries)
            throws IOException, RunException, LaunchException, InterruptedException {
        Run run;
        try {
            run = RunFile.read(files.counts(), deliveries, test.rules().threads(), true);
        } finally {
            Files.deleteIfExists(files.counts());
        }
        String flags = String.join(" ", run.fingerprint().flags()).replace(" " + String.join(" ", QUICK_START), "");
        Run marked = run.withFingerprint(Map.of(Fingerprint.FLAGS, flags, Fingerprint.SHARED_JVM, "yes"));
        return RunConditions.addTo(
                marked,
                shared,
                test,
                test.program(),
                Optional.of(shared.jdk(test.rules().clock())));
    }

    /** The contacts with the outside world of all its tests so far. */
    ContactLog contacts() throws LaunchException {
        return ContactLog.read(files.contacts());
    }

    /** Ends the JVM, and caches the classes that it has instrumented unless it is in the middle of a test. */
    @Override
    public void close() {
        if (busy || !ready) {
            process.kill();
        } else {
            process.close();
            cache.store();
        }
    }
}
