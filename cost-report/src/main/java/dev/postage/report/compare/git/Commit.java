package dev.postage.report.compare.git;

/**
 * One side of a comparison.
 *
 * @param name what messages call it, such as {@code origin/main}
 */
public record Commit(String name, String hash) {}
