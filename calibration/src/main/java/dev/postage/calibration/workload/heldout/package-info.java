/** Workloads that the fit never sees, and by which it is judged. Apart from the two codec scenarios, they use only the JDK and libraries that no fit workload uses. */
package dev.postage.calibration.workload.heldout;
