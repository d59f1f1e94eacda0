package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.counts.SnapshotRequest;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes the counts file while a service runs: every few seconds, so that a killed JVM leaves one, and on {@linkplain SnapshotRequest request}.
 * Thread-safe.
 */
public final class LiveSnapshots {

    /** In place of an interval: never. */
    public static final long OFF = -1;

    /** In place of an interval: from the first request on, unless the JVM runs tests, which may check for stray threads. */
    public static final long AUTOMATIC = 0;

    private static final long DEFAULT_SECONDS = 5;
    private static final long POLL_MS = 100;
    private static final long SECOND_NS = 1_000_000_000L;

    private final Path out;
    private final long seconds;
    private final boolean namedTests;
    private volatile ExitWriter writer;
    private volatile boolean runsTests;

    /**
     * @param seconds the interval, {@link #OFF} or {@link #AUTOMATIC}
     * @param namedTests whether the user has named tests, which may be any methods of a service
     */
    public LiveSnapshots(Path out, long seconds, boolean namedTests) {
        this.out = out;
        this.seconds = seconds;
        this.namedTests = namedTests;
    }

    /** To be called once counting has begun. */
    public void begin(ExitWriter counts) {
        writer = counts;
        if (seconds > 0) {
            start();
        }
    }

    void testBegins() {
        runsTests = seconds == AUTOMATIC && !namedTests;
    }

    void firstRequest() {
        if (seconds == AUTOMATIC && !runsTests) {
            start();
        }
    }

    private void start() {
        PostageThread state = PostageThreads.mute();
        try {
            ThreadGroup system = Thread.currentThread().getThreadGroup();
            while (system.getParent() != null) {
                system = system.getParent();
            }
            Thread thread = new Poller(system);
            thread.setDaemon(true);
            thread.setContextClassLoader(null);
            thread.start();
        } catch (SecurityException e) {
            System.err.println(
                    "postage agent, note: the security manager forbids snapshots, so the counts are only written at exit");
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Overrides {@code run}, because that of {@code Thread} would be counted. */
    private final class Poller extends Thread {

        Poller(ThreadGroup group) {
            super(group, null, "Postage snapshots", 0, false);
        }

        @Override
        public void run() {
            // it stays muted, and snapshots leave out threads that have ended
            PostageThreads.mute().ended = true;
            long due = System.nanoTime() + Math.max(1, seconds) * SECOND_NS;
            Map<File, Long> undeletableMs = new HashMap<>();
            while (true) {
                pause();
                boolean asked = answerRequests(undeletableMs);
                boolean overdue = System.nanoTime() - due >= 0;
                if (overdue && !asked && !runsTests) {
                    writer.snapshot(SnapshotRequest.ROWS);
                }
                if (asked || overdue) {
                    due = System.nanoTime() + (seconds > 0 ? seconds : DEFAULT_SECONDS) * SECOND_NS;
                }
            }
        }
    }

    /**
     * Returns whether there was any. The fullest snapshot comes last, so that no other replaces it.
     *
     * @param undeletableMs the time of each request file that has been answered but could not be deleted, such as another user's
     */
    private boolean answerRequests(Map<File, Long> undeletableMs) {
        boolean asked = false;
        for (SnapshotRequest request : SnapshotRequest.values()) {
            File file = request.file(out).toFile();
            long modifiedMs = file.lastModified();
            if (modifiedMs != 0 && modifiedMs != undeletableMs.getOrDefault(file, 0L)) {
                writer.snapshot(request);
                undeletableMs.put(file, file.delete() ? 0 : modifiedMs);
                asked = true;
            }
        }
        return asked;
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MS);
        } catch (InterruptedException e) {
            // some programs interrupt all threads; this one ends with the JVM
            return;
        }
    }
}
