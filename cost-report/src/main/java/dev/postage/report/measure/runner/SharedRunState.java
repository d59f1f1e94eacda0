package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.ClassPathDigest;
import dev.postage.report.code.classpath.OwnPackages;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** What all runs in one kind of JVM share. The expensive parts are created on first use. Thread-safe. */
public final class SharedRunState {
    private final ChildJvm jvm;
    private final Path folder;
    private final Duration runLimit;
    private final Cleanup cleanup;
    private final Map<Clock, PatchedJdk> patched = new EnumMap<>(Clock.class);
    private final ClassPathDigest digests = new ClassPathDigest();
    private final OwnPackages ownPackages = new OwnPackages();
    private final DatePolicy dates = new DatePolicy();

    /** @param folder for the patched classes of the JDK */
    public SharedRunState(ChildJvm jvm, Path folder, Duration runLimit, Cleanup cleanup) {
        this.runLimit = runLimit;
        this.jvm = jvm;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    /** Does in advance what the first run of a scenario would have to wait for. */
    public void prepare(ScenarioPlan plan) throws InterruptedException {
        try {
            jdk(plan.rules().clock());
            classPathDigest(plan.program());
            codeFingerprint(plan);
        } catch (LaunchException | IOException _) {
            // the run tries again, and reports the failure with the scenario's name
        }
    }

    /** Reads a scenario's class path on another thread. With many jars that takes seconds, and its first run need not wait. */
    void readClassPathAhead(ScenarioPlan plan) {
        // the task swallows a failure, which the run meets again and reports
        Thread reader = new Thread(
                new FutureTask<>(() -> classPathDigest(plan.program()) + codeFingerprint(plan)), "class path");
        reader.setDaemon(true);
        reader.start();
    }

    ChildJvm jvm() {
        return jvm;
    }

    DatePolicy dates() {
        return dates;
    }

    String classPathDigest(Program program) throws IOException {
        return digests.remembered(program.classPath());
    }

    Fingerprint codeFingerprint(ScenarioPlan plan) {
        return plan.codeFingerprint(ownPackages);
    }

    synchronized PatchedJdk jdk(Clock clock) throws LaunchException, InterruptedException {
        if (!patched.containsKey(clock)) {
            patched.put(clock, PatchedJdk.make(jvm, clock, folder, runLimit, cleanup));
        }
        return patched.get(clock);
    }
}
