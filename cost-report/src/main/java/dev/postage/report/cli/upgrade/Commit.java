package dev.postage.report.cli.upgrade;

/**
 * One side of a comparison.
 *
 * @param name what messages call it, such as {@code origin/main}
 */
record Commit(String name, String hash) {}
