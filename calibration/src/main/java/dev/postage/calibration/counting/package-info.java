/** Counts the work of all workloads in one measured JVM. Uses {@code catalog}, {@code data}, {@code workload}, and Postage's launcher and readers. */
package dev.postage.calibration.counting;
