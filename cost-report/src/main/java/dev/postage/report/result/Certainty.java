package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.cost.Disturbance;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Windows;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.EnumNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.annotation.EnumNaming;

/**
 * How reproducible a scenario's numbers are, and the evidence for it.
 *
 * @param exact whether at least two fresh JVMs were compared and nothing differs
 * @param proof what was compared
 * @param expected whether the scenario is declared to be exact
 * @param repeats every measurement in the order they were made, one or more
 * @param range the lowest and highest steady cost; empty if all JVMs agreed
 * @param disturbed JVMs that were discarded as outliers
 */
public record Certainty(
        boolean exact,
        Proof proof,
        Expectation expected,
        List<Repeat> repeats,
        Optional<Range> range,
        @OmittedIfEmpty List<Disturbance> disturbed) {
    public Certainty {
        // earlier releases also wrote true for a single JVM
        exact = exact && proof.jvms() > 1;
    }

    /**
     * The lowest and highest steady cost that was measured.
     *
     * @param lowest of each metric, per message
     * @param highest of each metric, per message
     * @param jvms how many JVMs the range covers
     */
    public record Range(
            Amounts lowest, Amounts highest, @AtLeast(1) long jvms) {}

    /**
     * What was compared to decide whether the numbers are exact.
     *
     * @param measurements sets of runs, at least 1
     * @param jvms fresh JVMs whose counts took part, 0 when there was nothing to compare
     * @param deliveries how many of their first deliveries were compared; empty for other kinds of comparison
     * @param coldStarts whether all cold starts have the same totals; with more than one measurement
     * @param run how many deliveries the single runs that differ have
     * @param controlled the sizes, in deliveries, of the runs that were repeated with identical counts
     * @param middle how many messages in the middle of each run were compared; empty for other kinds of comparison
     * @param windows the costs of two windows of the run, if the JVMs agree but the windows do not
     */
    public record Proof(
            @AtLeast(1) long measurements,
            @AtLeast(0) long jvms,
            OptionalLong deliveries,
            Optional<Sameness> coldStarts,
            OptionalLong run,
            @OmittedIfEmpty List<Long> controlled,
            @JsonUnwrapped Proving proving,
            OptionalLong middle,
            Optional<Windows> windows) {}

    /**
     * What {@code --prove} has found. All of it is empty without that option.
     *
     * @param repeated whether all repeated runs were identical
     * @param runs the deliveries of those runs
     * @param linearity whether later messages cost as much as earlier ones
     */
    public record Proving(
            Optional<Sameness> repeated, @OmittedIfEmpty List<Long> runs, Optional<Linearity> linearity) {}

    /** The result of a comparison. */
    @EnumNaming(KebabCaseStrategy.class)
    public enum Sameness {
        /** Everything is the same. */
        IDENTICAL,
        /** Something differs. */
        DIFFERENT;

        static Sameness of(boolean same) {
            return same ? IDENTICAL : DIFFERENT;
        }
    }

    /**
     * The numbers of one measurement.
     *
     * @param steady per message
     * @param cold the whole first run
     * @param run the whole largest run
     */
    public record Repeat(Amounts steady, Counts cold, Counts run) {}
}
