package dev.postage.report.broker;

import java.util.random.RandomGenerator;

/**
 * A queue name nobody has used, of one length and one hash code for all runs of all scenarios.
 *
 * <p>A client compares, decodes and hashes the name with each delivery: a longer name in the run of 2N than in the run
 * of N, or one that falls into another bucket of a hash table, would be counted as a cost of the message.
 */
final class QueueName {
    /** Gives names, whatever pairs follow, the hash code under which the costs in saved baselines were counted. */
    private static final String HEAD = "postage-agmnrtof";

    /** A hash code takes 31 times the first letter and once the second, which is 3119 for each of them. */
    private static final String[] PAIRS = {"ap", "bQ", "c2"};

    /** Some 43 million names. */
    private static final int LENGTH = HEAD.length() + 32;

    private QueueName() {}

    static String of(RandomGenerator random) {
        StringBuilder name = new StringBuilder(HEAD);
        while (name.length() < LENGTH) {
            name.append(PAIRS[random.nextInt(PAIRS.length)]);
        }
        return name.toString();
    }
}
