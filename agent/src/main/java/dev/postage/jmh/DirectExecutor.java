package dev.postage.jmh;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs JMH's iterations on the thread that submits them. A worker thread would race with that thread for classes and identity hash
 * codes, and the benchmark's state would differ between JVMs.
 */
public final class DirectExecutor extends AbstractExecutorService {
    private boolean shutDown;

    /** JMH calls this constructor by reflection, with the number of threads and a prefix for their names. */
    public DirectExecutor(int threads, String prefix) {}

    @Override
    public void execute(Runnable iteration) {
        iteration.run();
    }

    @Override
    public void shutdown() {
        shutDown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return shutDown;
    }
}
