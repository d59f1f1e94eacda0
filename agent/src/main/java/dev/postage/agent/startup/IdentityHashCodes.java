package dev.postage.agent.startup;

/**
 * Aligns the sequential identity hash codes of {@code -XX:hashCode=3}. The cost of a hash table depends on the codes of
 * its keys, and how many codes the agent uses up during startup depends on its options and version. So the program
 * always starts just after a round number.
 */
public final class IdentityHashCodes {
    /** A power of two, several times larger than the number of codes that startup uses. */
    private static final int ROUND = 1 << 14;

    private IdentityHashCodes() {}

    /** Uses up hash codes until the last one was a round number. Does nothing if they are not sequential. */
    public static void skipToRoundNumber() {
        int number = next();
        if (next() != number + 1) {
            return;
        }
        while (next() % ROUND != 0) {
            // asking for a code is what uses it up
        }
    }

    private static int next() {
        return System.identityHashCode(new Object());
    }
}
