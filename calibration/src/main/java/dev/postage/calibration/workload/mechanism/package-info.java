/** Fit workloads that each isolate one kind of work, so that the fit can determine its price. Uses only the JDK and {@code workload}. */
package dev.postage.calibration.workload.mechanism;
