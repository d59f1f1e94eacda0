/**
 * Shows results of throughput runs as text for a terminal and as a page in Markdown. Pure functions; words and rounding are
 * theirs alone.
 *
 * <p>May import: {@code bench.result}, the grid of {@code render.terminal}.
 */
package dev.postage.report.bench.page;
