/** What a workload is, and the sample messages that workloads share. Uses only the JDK. */
package dev.postage.calibration.workload;
