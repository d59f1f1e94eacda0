package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.files.OwnHeap;
import dev.postage.report.verdict.ExitCode;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Ends a command with one sentence if any of Postage's threads runs out of memory. */
final class MemoryGuard implements Thread.UncaughtExceptionHandler {
    private static final long WATCH_MS = 10_000;

    /**
     * A command will never end once garbage collection takes this share of the time, with this share of the heap in
     * use.
     */
    private static final int HOPELESS_PERCENT = 95;

    private final Thread command = Thread.currentThread();
    private final AtomicReference<OutOfMemoryError> exhausted = new AtomicReference<>();

    private MemoryGuard() {}

    /** Runs a command on this thread, and returns its exit code. */
    static int run(Console console, IntSupplier work) {
        MemoryGuard guard = new MemoryGuard();
        Thread.UncaughtExceptionHandler usual = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(guard);
        Thread watcher = new Thread(() -> watch(console), "memory");
        watcher.setDaemon(true);
        try {
            watcher.start();
            int code = work.getAsInt();
            return guard.exhausted.get() == null ? code : explain(console, guard.exhausted.get());
        } catch (RuntimeException | Error e) {
            // a static initialiser wraps the error, and so does a resource that fails with the same instance when it is
            // closed
            Optional<OutOfMemoryError> cause = causeOf(e);
            if (cause.isEmpty()) {
                throw e;
            }
            return explain(console, cause.get());
        } finally {
            watcher.interrupt();
            Thread.setDefaultUncaughtExceptionHandler(usual);
        }
    }

    /**
     * Watches for a heap that stays full. The serial collector throws no error while it can free a few bytes, which can
     * last for hours.
     */
    private static void watch(Console console) {
        try {
            // short commands end before this loads the management classes
            Thread.sleep(WATCH_MS);
            for (boolean hopeless = false; !hopeless; ) {
                long startNs = System.nanoTime();
                long collectedMs = collectingMs();
                Thread.sleep(WATCH_MS);
                Runtime heap = Runtime.getRuntime();
                hopeless = 100 * (collectingMs() - collectedMs)
                                > HOPELESS_PERCENT * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)
                        && 100 * (heap.totalMemory() - heap.freeMemory()) > HOPELESS_PERCENT * heap.maxMemory();
            }
            System.exit(explain(console, new OutOfMemoryError()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long collectingMs() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** The lack of memory that a failure goes back to, if any. */
    static Optional<OutOfMemoryError> causeOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(OutOfMemoryError.class::isInstance)
                .map(OutOfMemoryError.class::cast)
                .findFirst();
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        // this must not allocate, because the heap may still be full
        if (failure instanceof OutOfMemoryError error) {
            exhausted.set(error);
            // the command may be waiting for the thread that has just ended
            command.interrupt();
        } else {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(System.err);
        }
    }

    private static int explain(Console console, OutOfMemoryError error) {
        // clears the interrupt that ended the command
        Thread.interrupted();
        console.note(
                String.valueOf(error.getMessage()).contains("native thread")
                        ? "Postage itself could not start a thread: raise the limit on processes (ulimit -u) or free some memory"
                        : "Postage itself ran out of memory: " + OwnHeap.remedy());
        return ExitCode.FAILED.code();
    }
}
