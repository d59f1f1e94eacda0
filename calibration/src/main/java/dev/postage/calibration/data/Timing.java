package dev.postage.calibration.data;

/**
 * The measured processor time of one message.
 *
 * @param jdk the JDK's feature release, such as 17
 * @param timeNs a low quantile of the iterations after the warm-up; this is what the prices are fitted to
 * @param medianNs the median of the same iterations; if it is far above {@code timeNs}, the run was disturbed
 */
public record Timing(String workload, int jdk, double timeNs, double medianNs) {}
