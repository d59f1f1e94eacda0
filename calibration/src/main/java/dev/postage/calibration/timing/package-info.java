/** Measures the processor time of workloads. Uses JMH, {@code catalog}, {@code data} and {@code workload}. */
package dev.postage.calibration.timing;
