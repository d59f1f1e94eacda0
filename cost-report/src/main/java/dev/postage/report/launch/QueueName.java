package dev.postage.report.launch;

import java.util.random.RandomGenerator;

/**
 * Generates unused queue names that all have the same length and hash code.
 *
 * <p>A client compares, decodes and hashes the name for each delivery. If it were longer in one run, or fell into
 * another bucket of a hash table, the difference would be counted as a cost of the message.
 */
final class QueueName {
    /** With any pairs after it, this prefix gives the hash code that existing baselines were measured with. */
    private static final String HEAD = "postage-agmnrtof";

    /** Interchangeable in a hash code: 31 times the first letter plus the second is 3119 for each. */
    private static final String[] PAIRS = {"ap", "bQ", "c2"};

    /** Some 43 million names. */
    private static final int LENGTH = HEAD.length() + 32;

    private QueueName() {}

    /** The text without any generated name in it. */
    public static String removedFrom(String text) {
        return text.replaceAll(HEAD + "(?:" + String.join("|", PAIRS) + ")+", "");
    }

    static String of(RandomGenerator random) {
        StringBuilder name = new StringBuilder(HEAD);
        while (name.length() < LENGTH) {
            name.append(PAIRS[random.nextInt(PAIRS.length)]);
        }
        return name.toString();
    }
}
