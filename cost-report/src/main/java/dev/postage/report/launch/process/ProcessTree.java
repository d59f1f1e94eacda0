package dev.postage.report.launch.process;

import java.io.File;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A process and its descendants. They are collected while it runs, because the children of a process that has exited
 * can no longer be found through it. Thread-safe.
 */
final class ProcessTree {
    private static final long GRACE_MS = 3_000;
    private static final long AFTER_KILL_MS = 2_000;

    private final Process process;
    private final Set<ProcessHandle> descendants = new LinkedHashSet<>();
    private Set<String> listed = Set.of();
    private boolean watched;

    /**
     * Takes over a process that has just started. The caller must {@link #end} it.
     *
     * @param watched whether to kill the tree if this process is killed first
     */
    ProcessTree(Process process, boolean watched) {
        this.process = process;
        this.watched = watched;
        watch();
    }

    /**
     * Starts a process, and takes it over.
     *
     * @throws ProcessException if it cannot be started
     */
    static ProcessTree start(Command command, boolean watched) throws ProcessException {
        ArgumentEncoding.requireEncodable(command);
        try {
            return new ProcessTree(command.builder().start(), watched);
        } catch (IOException | OutOfMemoryError e) {
            // OutOfMemoryError means that the system refuses another thread
            throw new ProcessException("could not start " + command.words().getFirst() + " in " + command.directory()
                    + ": " + e.getMessage());
        }
    }

    Process process() {
        return process;
    }

    /**
     * Finds the descendants, and returns true, unless the names in Linux's {@code /proc} show that none has started or
     * ended. The JDK's search reads about every process on the machine, which is too slow for several times a second.
     */
    synchronized boolean poll() {
        Set<String> before = listed;
        String[] names = new File("/proc").list();
        listed = names == null ? Set.of() : new LinkedHashSet<>(List.of(names));
        boolean changed = before.isEmpty()
                || all().stream().anyMatch(seen -> !listed.contains(Long.toString(seen.pid())))
                || listed.stream()
                        .filter(name -> !before.contains(name) && name.matches("[0-9]+"))
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).flatMap(ProcessHandle::parent).stream())
                        .anyMatch(all()::contains);
        if (changed) {
            findDescendants();
        }
        return changed;
    }

    /** Adds the descendants that have started since the last call, and returns the whole tree. */
    synchronized List<ProcessHandle> findDescendants() {
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle seen : all()) {
            if (!found.contains(seen) && seen.isAlive()) {
                seen.descendants().forEach(found::add);
            }
        }
        descendants.addAll(found);
        descendants.removeIf(seen -> !seen.isAlive());
        watch();
        return all();
    }

    /** Whether any of the descendants that were found is still running. */
    synchronized boolean hasDescendants() {
        return descendants.stream().anyMatch(ProcessHandle::isAlive);
    }

    private synchronized void watch() {
        if (watched) {
            OrphanKiller.watch(this, all());
        }
    }

    /** Sends SIGTERM to all of them, and SIGKILL to those that are left after three seconds. */
    void end() {
        end(this::findDescendants);
        release();
    }

    /** Ends the given processes, first with SIGTERM and then with SIGKILL. */
    static void end(Supplier<List<ProcessHandle>> running) {
        List<ProcessHandle> all = running.get();
        all.forEach(ProcessHandle::destroy);
        if (!ended(all, GRACE_MS)) {
            // a process asked to end may have started another one meanwhile
            all = running.get();
            all.forEach(ProcessHandle::destroyForcibly);
            ended(all, AFTER_KILL_MS);
        }
    }

    private synchronized void release() {
        watched = false;
        OrphanKiller.forget(this);
    }

    private synchronized List<ProcessHandle> all() {
        return Stream.concat(Stream.of(process.toHandle()), descendants.stream())
                .toList();
    }

    private static boolean ended(List<ProcessHandle> processes, long limitMs) {
        CompletableFuture<?>[] exits =
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(exits).get(limitMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
