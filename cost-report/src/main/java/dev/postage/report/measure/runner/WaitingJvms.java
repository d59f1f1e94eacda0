package dev.postage.report.measure.runner;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The JVMs of a runner's next runs. Two runs of a program must not overlap, because they may use the same ports or files. But much
 * of a short run is the start of the agent, so its JVM starts early and waits just before the program would begin. Not thread-safe.
 */
final class WaitingJvms {
    /** Starting takes about twice as long as the rest of a short run, so two keep up with the runs. */
    static final int MAX_JVMS = 2;

    /** An older JVM is not like a new one: the JDK's cleaner thread wakes after a minute, and soft references age. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final AgentFiles files;
    private final Starter starter;
    private final LongSupplier nanoTime;
    private final List<Jvm> waiting = new ArrayList<>();
    private int started;

    /** Starts a JVM that waits to be released. */
    @FunctionalInterface
    interface Starter {
        Cleanup.Held<ChildProcess> start(RunOrder order, AgentFiles files) throws LaunchException, InterruptedException;
    }

    /** A JVM that has been started for a run. Closing it ends the process. */
    record Jvm(RunOrder order, AgentFiles files, Cleanup.Held<ChildProcess> process, long startedNs)
            implements AutoCloseable {
        @Override
        public void close() {
            process.close();
        }
    }

    /** @param files the runner's files */
    WaitingJvms(AgentFiles files, LongSupplier nanoTime, Starter starter) {
        this.files = files;
        this.starter = starter;
        this.nanoTime = nanoTime;
    }

    /**
     * Has the JVMs start with the instrumented classes in this file, and ends those that started with others.
     *
     * @return false if the file is missing
     * @throws LaunchException if it cannot be copied
     */
    boolean useClasses(Path source) throws LaunchException {
        try {
            if (!Files.exists(source)) {
                end();
                Files.deleteIfExists(classes());
                return false;
            }
            if (!Files.exists(classes()) || Files.mismatch(source, classes()) >= 0) {
                end();
                Files.copy(source, classes(), StandardCopyOption.REPLACE_EXISTING);
            }
            return true;
        } catch (IOException e) {
            throw new LaunchException("the file " + source + " cannot be copied: " + e.getMessage());
        }
    }

    /**
     * The file with the classes that a waiting JVM reuses. It is a copy, because the first run of a measurement must
     * not find the file that it is to write.
     */
    private Path classes() {
        return files.instrumented().resolveSibling("reused");
    }

    /**
     * The JVM for a run, which the caller releases and closes. It is started now unless it is waiting.
     *
     * @throws LaunchException if it cannot be started
     */
    Jvm take(RunOrder order) throws LaunchException, InterruptedException {
        if (!waiting.isEmpty() && nanoTime.getAsLong() - waiting.getFirst().startedNs() > MAX_WAIT.toNanos()) {
            end();
        }
        prepare(List.of(order));
        return waiting.removeFirst();
    }

    /**
     * Starts the JVMs of the next runs, and ends those that are waiting for other runs.
     *
     * @param orders at most {@link #MAX_JVMS}
     * @throws LaunchException if one cannot be started
     */
    void prepare(List<RunOrder> orders) throws LaunchException, InterruptedException {
        for (int i = 0; i < orders.size(); i++) {
            RunOrder order = orders.get(i);
            if (i < waiting.size() && !waiting.get(i).order().equals(order)) {
                endFrom(i);
            }
            if (i == waiting.size()) {
                // one digit, so that all JVMs allocate the same for their arguments
                AgentFiles own = files.forJvm(started++ % 10, classes());
                own.deleteCounts();
                waiting.add(new Jvm(order, own, starter.start(order, own), nanoTime.getAsLong()));
            }
        }
    }

    /** Ends all waiting JVMs. */
    void end() {
        endFrom(0);
    }

    private void endFrom(int index) {
        List<Jvm> unused = waiting.subList(index, waiting.size());
        unused.forEach(Jvm::close);
        unused.clear();
    }
}
