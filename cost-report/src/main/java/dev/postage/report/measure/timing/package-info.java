/**
 * Runs a program uncounted, with the full JIT: times it for {@code --timed}, and samples it for {@code postage profile}.
 * Nothing here reaches a verdict or a baseline.
 */
package dev.postage.report.measure.timing;
