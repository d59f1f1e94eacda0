/** The list of all workloads. Uses {@code workload} and its subpackages. */
package dev.postage.calibration.catalog;
