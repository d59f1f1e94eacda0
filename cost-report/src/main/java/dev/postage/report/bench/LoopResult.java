package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;

/**
 * The results of one loop.
 *
 * @param delay the latency in a separate run at a low rate; empty if the command was stopped first
 * @param samples every run, in order
 */
public record LoopResult(
        String name,
        @JsonUnwrapped Rates rates,
        @JsonUnwrapped Usage usage,
        Optional<Delay> delay,
        List<Sample> samples) {

    public LoopResult {
        samples = List.copyOf(samples);
    }

    /** Summarises one or more samples. */
    public static LoopResult of(String name, List<Sample> samples, Optional<Delay> delay) {
        return new LoopResult(name, Rates.of(samples), Usage.of(samples), delay, samples);
    }

    /** The messages per second of the fastest, the median and the slowest run. */
    public record Rates(long bestPerSecond, long medianPerSecond, long worstPerSecond) {
        private static Rates of(List<Sample> samples) {
            return new Rates(
                    Math.round(samples.stream().mapToDouble(Sample::rate).max().orElseThrow()),
                    Math.round(SampleStatistics.median(samples, Sample::rate)),
                    Math.round(samples.stream().mapToDouble(Sample::rate).min().orElseThrow()));
        }
    }

    /**
     * What the consumer used, as medians over the runs.
     *
     * @param cpuNsPerMessage processor time
     * @param allocatedBytesPerMessage what is still allocated after the JIT's optimisations
     * @param collectionShare the fraction of the time in which the garbage collector worked
     * @param idleShare the fraction of the time in which the loop waited for messages
     */
    public record Usage(long cpuNsPerMessage, long allocatedBytesPerMessage, double collectionShare, double idleShare) {
        private static Usage of(List<Sample> samples) {
            double cpuNs =
                    SampleStatistics.median(samples, sample -> sample.consumer().cpuNsPerMessage());
            double bytes =
                    SampleStatistics.median(samples, sample -> sample.consumer().allocatedBytesPerMessage());
            double collecting =
                    SampleStatistics.median(samples, sample -> sample.consumer().collectionShare());
            double idle = SampleStatistics.median(samples, Sample::idleShare);
            return new Usage(
                    Math.round(cpuNs),
                    Math.round(bytes),
                    SampleStatistics.rounded(collecting),
                    SampleStatistics.rounded(idle));
        }
    }
}
