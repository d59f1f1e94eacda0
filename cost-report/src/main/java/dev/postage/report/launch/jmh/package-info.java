/** Finds the JMH benchmarks on a class path, and turns each into a scenario. */
package dev.postage.report.launch.jmh;
