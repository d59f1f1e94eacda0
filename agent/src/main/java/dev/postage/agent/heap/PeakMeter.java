package dev.postage.agent.heap;

import dev.postage.agent.boot.PostagePeak;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.counts.PeakMemory;
import dev.postage.agent.library.ClassPrefixes;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Watches one message for its peak memory, and notes which of the other steady messages allocates most. The counts of
 * such a JVM are of no use. Thread-safe.
 */
public final class PeakMeter extends PostagePeak {
    private final Path file;
    private final long warmUp;
    private final PeakMemory.Message wanted;
    private final ClassPrefixes own;

    private long messages;

    /** The thread of the message that is under way, or null. Messages that overlap it are passed over. */
    private volatile Thread thread;

    private long number;
    private long bytesAtBegin;
    private PeakMemory.Message largest = new PeakMemory.Message(0, 0);

    /** Null until the wanted message begins. */
    private WatchedHeap heap;

    private String problem = "";

    /**
     * @param warmUp how many messages come before the steady ones
     * @param message the number of the message to watch, from 1
     * @param bytes an estimate of what it allocates
     * @param own the classes whose lines are named
     */
    public PeakMeter(Path file, long warmUp, long message, long bytes, ClassPrefixes own) {
        this.file = file;
        this.warmUp = warmUp;
        this.wanted = new PeakMemory.Message(message, bytes);
        this.own = own;
    }

    @Override
    protected synchronized void restart(long earlier) {
        watching = false;
        messages = earlier;
        thread = null;
        largest = new PeakMemory.Message(0, 0);
        heap = null;
    }

    @Override
    protected synchronized void begin() {
        if (++messages <= warmUp || thread != null) {
            return;
        }
        thread = Thread.currentThread();
        number = messages;
        bytesAtBegin = PostageThreads.allocatedBytes();
        if (number >= wanted.number() && heap == null && problem.isEmpty()) {
            try {
                heap = new WatchedHeap(wanted.bytes(), own);
                watching = true;
            } catch (UnsupportedOperationException e) {
                fail(e);
            }
        }
    }

    @Override
    protected void check() {
        // without the lock, whose holder may be waiting for those threads
        Thread current = Thread.currentThread();
        if (current == thread || !Housekeeping.includes(current)) {
            checkHeap();
        }
    }

    private synchronized void checkHeap() {
        if (watching) {
            try {
                heap.check();
            } catch (UnsupportedOperationException e) {
                fail(e);
            }
        }
    }

    @Override
    protected synchronized void end() {
        if (thread != Thread.currentThread()) {
            return;
        }
        thread = null;
        if (watching) {
            watching = false;
            try {
                heap.end();
            } catch (UnsupportedOperationException e) {
                fail(e);
            }
        } else if (PostageThreads.allocatedBytes() - bytesAtBegin > largest.bytes()) {
            largest = new PeakMemory.Message(number, PostageThreads.allocatedBytes() - bytesAtBegin);
        }
    }

    private void fail(UnsupportedOperationException reason) {
        watching = false;
        problem = reason.getMessage();
    }

    /** Writes the result, when the JVM exits. */
    public synchronized void write() throws IOException {
        if (problem.isEmpty() && (heap == null || watching)) {
            problem = PeakMemory.NO_MESSAGE;
        }
        watching = false;
        (problem.isEmpty() ? heap.result(largest) : PeakMemory.failed(problem)).write(file);
    }
}
