package dev.postage.report.cli.bench;

import java.util.List;
import java.util.Optional;

/**
 * What was measured of one loop; figures of more than one run are medians.
 *
 * @param name of the loop
 * @param bestPerSecond messages of the fastest run
 * @param medianPerSecond messages of the run in the middle
 * @param worstPerSecond messages of the slowest run
 * @param cpuNsPerMessage processor time of the consumer
 * @param allocatedBytesPerMessage what the JIT leaves of the objects a message asks for
 * @param collectionShare part of the time in which the garbage collector worked
 * @param idleShare part of the time in which the loop waited for messages
 * @param delay measured by itself, below the highest rate; nothing when the command was ended before
 * @param samples every run, in order
 */
public record LoopResult(
        String name,
        long bestPerSecond,
        long medianPerSecond,
        long worstPerSecond,
        long cpuNsPerMessage,
        long allocatedBytesPerMessage,
        double collectionShare,
        double idleShare,
        Optional<Delay> delay,
        List<Sample> samples) {

    public LoopResult {
        samples = List.copyOf(samples);
    }

    /** @param samples one or more */
    static LoopResult of(String name, List<Sample> samples, Optional<Delay> delay) {
        return new LoopResult(
                name,
                Math.round(samples.stream().mapToDouble(Sample::rate).max().orElseThrow()),
                Math.round(Figures.median(samples, Sample::rate)),
                Math.round(samples.stream().mapToDouble(Sample::rate).min().orElseThrow()),
                Math.round(Figures.median(samples, sample -> (double) sample.cpuNs() / sample.messages())),
                Math.round(Figures.median(samples, sample -> (double) sample.allocatedBytes() / sample.messages())),
                Figures.rounded(Figures.median(samples, sample -> (double) sample.collectionNs() / sample.windowNs())),
                Figures.rounded(Figures.median(samples, Sample::idleShare)),
                delay,
                samples);
    }
}
