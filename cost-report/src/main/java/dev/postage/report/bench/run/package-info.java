/**
 * Runs {@code postage bench} and {@code postage bench-codec}: starts the programs, shows progress and writes the
 * results.
 */
package dev.postage.report.bench.run;
