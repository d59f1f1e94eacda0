package dev.postage.agent.services;

import com.fasterxml.jackson.core.io.NumberInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Phaser;
import java.util.function.IntSupplier;

/** Runs one test so often that its slots become hot, on waves of threads that also work outside it. */
public final class HotSuite {
    private static final int WAVES = 3;
    private static final int THREADS = 20;
    private static final int ROUNDS = 200;

    /** How often the threads run the test in all, after a first run on the main thread. They work as often outside it. */
    public static final int RUNS = WAVES * THREADS * ROUNDS;

    private HotSuite() {}

    public static void main(String[] arguments) throws InterruptedException {
        check();
        for (int wave = 0; wave < WAVES; wave++) {
            Phaser started = new Phaser(THREADS);
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                threads.add(new Thread(() -> repeat(started), "worker"));
                threads.get(i).start();
            }
            for (Thread thread : threads) {
                thread.join();
            }
        }
        // a test in the library's jar, which calls the method that is hot by now
        var unused = NumberInput.parseLong("12345");
    }

    private static void repeat(Phaser started) {
        started.arriveAndAwaitAdvance();
        for (int i = 0; i < ROUNDS; i++) {
            check();
            work();
        }
    }

    static void check() {
        work();
    }

    /** Has most kinds of slots, in its own code, a library and the JDK, and does work that counts as one-time. */
    static int work() {
        List<Object> parts = Collections.synchronizedList(new ArrayList<>(1));
        parts.add(new int[2][3].clone());
        parts.add(ArrayList.class.getTypeParameters());
        parts.add(NumberInput.parseInt("12345"));
        IntSupplier hash = parts::hashCode;
        try {
            return hash.getAsInt() + new ArrayDeque<Integer>().getFirst();
        } catch (NoSuchElementException e) {
            return 0;
        }
    }
}
