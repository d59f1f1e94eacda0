package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;

/** Runs one program in a fresh, uncounted JVM. */
@FunctionalInterface
interface Stopwatch {

    /**
     * Runs it with this many messages.
     *
     * @throws LaunchException if it fails or takes too long
     */
    Usage run(long messages) throws LaunchException, InterruptedException;
}
