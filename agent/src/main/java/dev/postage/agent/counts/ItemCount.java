package dev.postage.agent.counts;

/**
 * The part of an extra metric that belongs to one item, such as an SQL statement or a native method.
 *
 * @param metric index into {@link RawCounts#metrics()}
 * @param item the item's name, never empty
 * @param value the count, at least 1, in the metric's unit
 */
public record ItemCount(int metric, String item, long value) {}
