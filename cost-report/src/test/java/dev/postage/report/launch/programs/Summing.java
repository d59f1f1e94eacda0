package dev.postage.report.launch.programs;

import java.util.ArrayList;
import java.util.List;

/** Each message allocates an array of 80 bytes that escapes, and an iterator of 32 bytes that does not. */
public final class Summing {
    private static final List<Integer> PRICES = new ArrayList<>(List.of(990, 1290, 450, 2990));

    static long[] last;

    private Summing() {}

    public static void main(String[] arguments) {
        for (int left = Integer.parseInt(arguments[0]); left > 0; left--) {
            handle();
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
