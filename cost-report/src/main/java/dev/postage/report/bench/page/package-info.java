/**
 * Renders the results of throughput runs for a terminal and as a markdown page. All are pure functions.
 *
 * <p>May import: {@code bench.result}, {@code render.layout}, {@code render.terminal}, {@code render.text}.
 */
package dev.postage.report.bench.page;
