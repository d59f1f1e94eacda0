package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageMessages;
import dev.postage.agent.boot.PostageTasks;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.counts.PeakMemory;
import dev.postage.agent.library.ClassPrefixes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Watches some messages for their peak memory, and notes which of the other steady messages allocates most. The counts
 * of such a JVM are of no use. Thread-safe.
 */
public final class PeakMeter extends PostageMessages {
    private final Path file;
    private final long warmUp;
    private final PeakMemory.Message wanted;
    private final long[] further;
    private final ClassPrefixes own;
    private long messages;

    /** The thread of the message that is under way, or null. Messages that overlap it are passed over. */
    private volatile Thread thread;

    private long number;
    private long bytesAtBegin;
    private PeakMemory.Message largest = new PeakMemory.Message(0, 0);

    /** Null unless a message is being watched. */
    private WatchedHeap heap;

    /** The result of the watched messages that have ended; null before the first. */
    private PeakMemory highest;

    private String problem = "";

    /**
     * @param warmUp how many messages come before the steady ones
     * @param first the number of the first message to watch, from 1
     * @param bytes an estimate of what it allocates
     * @param further the numbers of the other messages to watch, from 1, in ascending order
     * @param own the classes whose lines are named
     */
    public PeakMeter(Path file, long warmUp, long first, long bytes, long[] further, ClassPrefixes own) {
        this.file = file;
        this.warmUp = warmUp;
        this.wanted = new PeakMemory.Message(first, bytes);
        this.further = further.clone();
        this.own = own;
        forbidSnapshots();
    }

    @Override
    protected synchronized void restart(long earlier) {
        watching = false;
        messages = earlier;
        thread = null;
        largest = new PeakMemory.Message(0, 0);
        heap = null;
        highest = null;
    }

    @Override
    protected synchronized void begin() {
        if (++messages <= warmUp || thread != null) {
            return;
        }
        endWatch();
        thread = Thread.currentThread();
        number = messages;
        bytesAtBegin = PostageThreads.allocatedBytes();
        boolean due = (number >= wanted.number() && highest == null) || Arrays.binarySearch(further, number) >= 0;
        if (due && problem.isEmpty()) {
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
        if (!watching && PostageThreads.allocatedBytes() - bytesAtBegin > largest.bytes()) {
            largest = new PeakMemory.Message(number, PostageThreads.allocatedBytes() - bytesAtBegin);
        }
        // a message whose tasks go on is watched until the next one begins
        if (watching && !hasTasks()) {
            endWatch();
        }
    }

    private static boolean hasTasks() {
        boolean found = PostageTasks.pending() > 0;
        if (PostageTasks.followedAny) {
            for (PostageThread state : threads()) {
                found |= state.taskDepth > 0;
            }
        }
        return found;
    }

    private void endWatch() {
        if (watching) {
            watching = false;
            try {
                heap.end();
                highest = highest == null ? heap.result() : highest.max(heap.result());
                heap = null;
            } catch (UnsupportedOperationException e) {
                fail(e);
            }
        }
    }

    private void fail(UnsupportedOperationException reason) {
        watching = false;
        problem = reason.getMessage();
    }

    /** Writes the result, when the JVM exits. */
    public synchronized void write() throws IOException {
        if (thread == null) {
            endWatch();
        }
        watching = false;
        if (problem.isEmpty() && highest == null) {
            problem = PeakMemory.NO_MESSAGE;
        }
        (problem.isEmpty() ? highest.with(largest) : PeakMemory.failed(problem)).write(file);
    }
}
