package dev.postage.agent.memory;

import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;

/** Keeps nothing, but leaves the kinds of garbage that one collection does not free, and that the agent keeps a record of. */
public final class Littering {
    private static final Cleaner CLEANER = Cleaner.create();
    private static volatile int sink;

    private Littering() {}

    public static void main(String[] arguments) throws InterruptedException {
        for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
            unit(left);
        }
    }

    static void unit(int number) throws InterruptedException {
        sink = new Finalizable().numbers.length;
        sink = ByteBuffer.allocateDirect(4096).capacity();
        byte[] held = new byte[100];
        CLEANER.register(new Object(), () -> sink = held.length);
        Thread thread = new Thread(() -> sink = number, "worker-" + number);
        thread.start();
        thread.join();
    }

    private static final class Finalizable {
        final int[] numbers = new int[10];

        // finalizers are what this is about
        @SuppressWarnings({"deprecation", "removal", "Finalize"})
        @Override
        protected void finalize() {
            sink = numbers.length;
        }
    }
}
