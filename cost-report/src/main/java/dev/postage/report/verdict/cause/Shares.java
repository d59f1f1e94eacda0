package dev.postage.report.verdict.cause;

/** When a part can stand for the whole. */
public final class Shares {
    /** The rest may be noise, or be spread over code that has not changed. */
    private static final double ENOUGH = 0.5;

    private Shares() {}

    /** Whether a part is at least half of some growth or work. Both must be in the same unit. */
    public static boolean accountsFor(double part, double whole) {
        return part >= ENOUGH * whole;
    }
}
