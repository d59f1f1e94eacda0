/**
 * Takes snapshots of the counters at each mark and at exit, resolves their slots to methods, types and metrics, and
 * writes the counts file. A mark is a point in the run at which all threads' counters are copied, such as the start of
 * the first delivery. This package follows tests and requests and writes the file; its subpackages do the rest.
 *
 * <p>This code runs inside the measured program with counting muted. May import: {@code boot}, {@code sites}, {@code
 * counts}, {@code library}.
 */
package dev.postage.agent.collect;
