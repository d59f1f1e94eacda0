/**
 * {@code postage bench} and {@code postage bench-codec}: measures throughput by the clock, with a feeder and a consumer on a
 * real broker, and prints the results with their confidence intervals.
 */
package dev.postage.report.cli.bench;
