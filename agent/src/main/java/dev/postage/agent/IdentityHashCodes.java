package dev.postage.agent;

/**
 * Identity hash codes, where the VM gives them as numbers in sequence ({@code -XX:hashCode=3}). A program that keeps objects
 * in tables by identity looks at other places for other numbers, and how many the agent's start has used up depends on its
 * options and its release. So the program begins behind a round one.
 */
final class IdentityHashCodes {
    /** A power of two, and several times what a start uses up. */
    private static final int ROUND = 1 << 14;

    private IdentityHashCodes() {}

    /** Uses up numbers until the next one follows a round one; nothing where they are not in sequence. */
    static void skipToRoundNumber() {
        int number = next();
        if (next() != number + 1) {
            return;
        }
        while (next() % ROUND != 0) {
            // the number is used up
        }
    }

    private static int next() {
        return System.identityHashCode(new Object());
    }
}
