package dev.postage.report.console;

import dev.postage.report.document.text.Numbers;

/** Numbers the runs of a command across all of its measurements. Thread-safe. */
public final class RunCounter {
    private int begun;
    private int expected;

    RunCounter() {}

    /** Numbers the following runs from 1. */
    public synchronized void restart() {
        begun = 0;
        expected = 0;
    }

    /** Announces a measurement that will probably take this many runs. */
    public synchronized void expect(int further) {
        expected = begun + further;
    }

    /** Counts a run that begins, and returns its position, such as {@code run 7 of 9}. The total may still grow. */
    public synchronized String next() {
        begun++;
        return "run " + Numbers.whole(begun) + " of " + Numbers.whole(Math.max(begun, expected));
    }
}
