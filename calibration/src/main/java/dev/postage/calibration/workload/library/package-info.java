/** Fit workloads that run real libraries. They may not use the libraries that are reserved for held-out workloads. */
package dev.postage.calibration.workload.library;
