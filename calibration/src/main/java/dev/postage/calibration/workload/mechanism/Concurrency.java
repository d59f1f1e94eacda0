package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Workload;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Uncontended synchronisation, and the cost of other threads to the thread that uses them. */
final class Concurrency {
    private static final int CELLS = 32;

    private Concurrency() {}

    static Workload volatileStores() {
        Cell[] cells = cells();
        return index -> {
            for (Cell cell : cells) {
                cell.publish(index);
            }
            return cells[index].published;
        };
    }

    static Workload monitors() {
        Cell[] cells = cells();
        return index -> {
            long sum = 0;
            for (Cell cell : cells) {
                sum += cell.setGuarded(index);
            }
            return sum;
        };
    }

    static Workload atomics() {
        AtomicLong[] counters = Stream.generate(AtomicLong::new).limit(CELLS).toArray(AtomicLong[]::new);
        return index -> {
            long sum = 0;
            for (AtomicLong counter : counters) {
                long value = counter.addAndGet(index + 1L);
                sum += counter.compareAndSet(value, 0) ? value : 0;
            }
            return sum;
        };
    }

    /** Wakes another thread and parks until it answers. */
    static Workload handOff() {
        AtomicReference<Thread> waiting = new AtomicReference<>();
        Thread partner = new Thread(() -> answer(waiting), "partner");
        partner.setDaemon(true);
        partner.start();
        Workload asking = index -> {
            waiting.set(Thread.currentThread());
            LockSupport.unpark(partner);
            do {
                LockSupport.park();
            } while (waiting.get() != null);
            return index;
        };
        return asking.closing(partner::interrupt);
    }

    static Workload threadStart() {
        Cell cell = new Cell();
        return index -> {
            Thread thread = new Thread(() -> cell.publish(index), "started");
            thread.start();
            thread.join();
            return cell.published;
        };
    }

    private static void answer(AtomicReference<Thread> waiting) {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
            LockSupport.unpark(waiting.getAndSet(null));
        }
    }

    private static Cell[] cells() {
        return Stream.generate(Cell::new).limit(CELLS).toArray(Cell[]::new);
    }

    private static final class Cell {
        private volatile int published;
        private int guarded;

        void publish(int value) {
            published = value;
        }

        synchronized int setGuarded(int value) {
            guarded = value;
            return guarded;
        }
    }
}
