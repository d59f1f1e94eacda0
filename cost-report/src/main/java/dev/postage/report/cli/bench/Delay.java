package dev.postage.report.cli.bench;

/**
 * How long after the moment it was to be sent a message's work was done, in nanoseconds.
 *
 * @param messagesPerSecond that were sent
 * @param messages in all
 * @param p50Ns half of them took no longer
 * @param p99Ns 99 % took no longer
 * @param p999Ns 99.9 % took no longer
 * @param maxNs the longest
 */
public record Delay(long messagesPerSecond, long messages, long p50Ns, long p99Ns, long p999Ns, long maxNs) {}
