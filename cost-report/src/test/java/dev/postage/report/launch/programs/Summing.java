package dev.postage.report.launch.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Each message allocates an array of 80 bytes that escapes, and an iterator of 32 bytes that does not. */
public final class Summing {
    private static final List<Integer> PRICES = new ArrayList<>(List.of(990, 1290, 450, 2990));
    private static final int BATCH = 10_000;
    private static final long PAUSE_NS = 1_000_000;

    static long[] last;

    private Summing() {}

    public static void main(String[] arguments) {
        for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
            handle();
            // timing goes on for a fixed time, which need not keep a processor busy
            if (left % BATCH == 0) {
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    static void handle() {
        long[] sums = new long[8];
        for (int price : PRICES) {
            sums[price & 7] += price;
        }
        last = sums;
    }
}
