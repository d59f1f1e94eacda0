package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a message of a scenario took in uncounted JVMs with the full JIT. No verdict depends on it.
 *
 * @param scenario its name
 * @param inside whether its counts cover only some methods, whereas these figures cover the whole program
 * @param now empty if it could not be timed
 * @param comparison with the old side of an upgrade, if that was timed too
 * @param types the sampled allocations that stored JSON may have; a new result has none
 * @param notes sentences on what could not be measured, and why
 */
public record Timing(
        String scenario,
        boolean inside,
        Optional<Side> now,
        Optional<Comparison> comparison,
        List<SampledType> types,
        List<String> notes) {

    public Timing {
        types = List.copyOf(types);
        notes = List.copyOf(notes);
    }

    /** A mean and the ends of its 95 % confidence interval. */
    public record Range(BigDecimal mean, BigDecimal low, BigDecimal high) {}

    /**
     * The figures of one program, per message.
     *
     * @param processorNs of all its Java threads
     * @param elapsedNs by the wall clock
     * @param bytes allocated by all its Java threads
     * @param caveats sentences on what limits these figures
     */
    public record Side(
            Range processorNs,
            Range elapsedNs,
            Range bytes,
            @JsonUnwrapped Sampling sampling,
            List<String> caveats) {

        public Side {
            caveats = List.copyOf(caveats);
        }

        /** Whether a message allocates less than one byte on average. The smallest object has 8 or 16. */
        public boolean allocatesNothing() {
            return bytes.high().compareTo(BigDecimal.ONE) < 0;
        }
    }

    /**
     * How one program was timed.
     *
     * @param pairs the number of samples; each is the difference between a longer and a shorter JVM
     * @param warmUpMessages how many the shorter JVM handled
     * @param timedMessages how many more the longer one handled, at most
     */
    public record Sampling(int pairs, long warmUpMessages, long timedMessages) {}

    /**
     * The old side, and how the new one relates to it. A ratio is new divided by old, and is empty if a sample was not
     * positive.
     *
     * @param moreBytes new minus old, per message
     */
    public record Comparison(
            Side before,
            Optional<Range> processorRatio,
            Optional<Range> elapsedRatio,
            Optional<Range> bytesRatio,
            Range moreBytes) {}

    /**
     * How much of one type is really allocated.
     *
     * @param type its name
     * @param bytes per message, estimated from its share of the samples
     * @param samples how many allocation samples were of this type
     * @param allSamples how many there were of all types
     */
    public record SampledType(String type, BigDecimal bytes, long samples, long allSamples) {}

    /** A copy with one more note. */
    public Timing withNote(String sentence) {
        List<String> all = Stream.concat(notes.stream(), Stream.of(sentence)).toList();
        return new Timing(scenario, inside, now, comparison, types, all);
    }

    Timing called(String name) {
        return new Timing(name, inside, now, comparison, types, notes);
    }
}
