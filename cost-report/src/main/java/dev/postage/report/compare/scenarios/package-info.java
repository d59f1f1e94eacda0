/** Finds and compares the configured scenarios and JMH benchmarks of two commits. */
package dev.postage.report.compare.scenarios;
