package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.cost.Disturbance;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Windows;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether numbers are the same every time.
 *
 * @param exact whether at least two fresh JVMs were compared and nothing differs
 * @param proof what was compared to tell
 * @param expected what the scenario's author says
 * @param repeats every measurement in the order they were made, one or more
 * @param range between which values the steady cost lies; empty where all JVMs said the same
 * @param disturbed JVMs that are left out, because others agree against them
 */
public record Certainty(
        boolean exact,
        Proof proof,
        Expectation expected,
        List<Repeat> repeats,
        @JsonInclude(Include.NON_ABSENT) Optional<Range> range,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Disturbance> disturbed) {
    public Certainty {
        // earlier releases also wrote true for a single JVM
        exact = exact && proof.jvms() > 1;
    }

    /**
     * The lowest and the highest that were measured.
     *
     * @param lowest of each metric, per message
     * @param highest of each metric, per message
     * @param jvms how many said so
     */
    public record Range(
            Amounts lowest, Amounts highest, @AtLeast(1) long jvms) {}

    /**
     * What was put side by side.
     *
     * @param measurements sets of runs, at least 1
     * @param jvms fresh JVMs whose counts took part, 0 when there was nothing to compare
     * @param deliveries how many of their first deliveries were compared; empty when something else was
     * @param coldStarts whether all cold starts have the same totals; with more than one measurement
     * @param run how many deliveries the single runs that differ have
     * @param controlled how many deliveries the runs have that were found the same as another of as many
     * @param repeated whether all that was made several times was the same; with a proof alone
     * @param runs deliveries of the runs of a proof
     * @param linearity whether later messages cost what earlier ones do; with a proof alone
     * @param middle how many messages in the middle of each run were compared; empty when something else was
     * @param windows what two windows of the run cost, where the JVMs agree but the windows do not
     */
    @JsonInclude(Include.NON_EMPTY)
    public record Proof(
            @AtLeast(1) long measurements,
            @AtLeast(0) long jvms,
            OptionalLong deliveries,
            Optional<Sameness> coldStarts,
            OptionalLong run,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Long> controlled,
            Optional<Sameness> repeated,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Long> runs,
            Optional<Linearity> linearity,
            OptionalLong middle,
            Optional<Windows> windows) {
        /** A proof that found no difference between windows. */
        public Proof(
                long measurements,
                long jvms,
                OptionalLong deliveries,
                Optional<Sameness> coldStarts,
                OptionalLong run,
                List<Long> controlled,
                Optional<Sameness> repeated,
                List<Long> runs,
                Optional<Linearity> linearity,
                OptionalLong middle) {
            this(
                    measurements,
                    jvms,
                    deliveries,
                    coldStarts,
                    run,
                    controlled,
                    repeated,
                    runs,
                    linearity,
                    middle,
                    Optional.empty());
        }
    }

    /** What came of a comparison. */
    public enum Sameness {
        /** Everything is the same. */
        IDENTICAL,
        /** Something is not. */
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
