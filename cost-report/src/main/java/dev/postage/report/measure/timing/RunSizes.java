package dev.postage.report.measure.timing;

import java.util.Optional;

/**
 * The numbers of messages of the two JVMs whose difference is timed.
 *
 * @param warmUp those of the shorter JVM
 * @param timed how many more the longer JVM handles
 * @param limit why the runs are shorter than they should be, as a clause
 */
record RunSizes(long warmUp, long timed, Optional<String> limit) {}
