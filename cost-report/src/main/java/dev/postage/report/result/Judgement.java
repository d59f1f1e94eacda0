package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.OtherBuild;
import dev.postage.report.verdict.ReplacedLimit;
import dev.postage.report.verdict.TypeGrowth;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.overall.ExitPolicy;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.EnumNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.annotation.EnumNaming;

/**
 * A verdict and what led to it.
 *
 * @param verdict the verdict
 * @param baseline the requested baseline, if any
 * @param limits every limit that applied
 * @param replacedLimits limits of the configuration that the command line overrides
 * @param grown what has grown, after a breach
 * @param obstacles why the numbers are not compared
 */
public record Judgement(
        Word verdict,
        Optional<Earlier> baseline,
        List<LimitCheck> limits,
        List<ReplacedLimit> replacedLimits,
        @JsonUnwrapped Grown grown,
        @OmittedIfEmpty List<Verdict.Obstacle> obstacles) {

    /**
     * What has grown since the baseline. All of it is empty unless a limit is broken.
     *
     * @param methods the methods that grew most in the metrics of the broken limits
     * @param types the allocated types that grew most in those metrics
     * @param ownMethods the program's own methods that grew in any metric
     */
    public record Grown(
            @JsonProperty("grownMethods") Optional<List<MethodGrowth>> methods,
            @JsonProperty("grownTypes") @OmittedIfEmpty List<TypeGrowth> types,
            @JsonProperty("grownOwnMethods") @OmittedIfEmpty List<MethodGrowth> ownMethods) {}

    /** The verdicts, from best to worst. */
    @EnumNaming(KebabCaseStrategy.class)
    public enum Word {
        /** There are limits, and all are met. */
        PASS,
        /** The cost is lower than in the baseline. */
        IMPROVED,
        /** The cost was only counted: there was no limit to check it against. */
        NOT_CHECKED,
        /** A limit is broken. */
        BREACH,
        /** There is no baseline to compare with. */
        NO_BASELINE,
        /** The counts cannot be compared with the baseline or the limits. */
        NOT_COMPARABLE,
        /** The counts differ from run to run. */
        NOT_EXACT;

        /** A pass needs a limit that holds. Stored results may say {@code pass} without one. */
        Word given(List<LimitCheck> limits) {
            return this == PASS && limits.stream().noneMatch(LimitCheck::holds) ? NOT_CHECKED : this;
        }

        /** The exit code for this verdict alone, without {@code --ratchet}. */
        public ExitCode exitCode() {
            return switch (this) {
                case PASS, IMPROVED, NOT_CHECKED -> ExitCode.WITHIN_LIMITS;
                case BREACH -> ExitCode.LIMIT_BREACHED;
                case NOT_COMPARABLE, NOT_EXACT, NO_BASELINE -> ExitCode.NOT_COMPARABLE;
            };
        }
    }

    /**
     * The scenario's numbers in the baseline.
     *
     * @param name of the baseline
     * @param steady the cost per message; empty if the baseline has no entry for the scenario
     * @param cold the whole first run
     * @param otherBuild the baseline's JDK build and what its classes cost, if it comes from another platform
     * @param dateCorrected whether it was recorded when every program had the fixed date, and this one now reads the real date
     */
    public record Earlier(
            String name,
            Optional<Amounts> steady,
            Optional<Counts> cold,
            Optional<OtherBuild> otherBuild,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean dateCorrected) {}

    /** A copy in which the baseline, if any, has this name. */
    Judgement against(String name) {
        return new Judgement(
                verdict,
                baseline.map(earlier -> new Earlier(
                        name, earlier.steady(), earlier.cold(), earlier.otherBuild(), earlier.dateCorrected())),
                limits,
                replacedLimits,
                grown,
                obstacles);
    }

    /** What remains of a breach with these checks. */
    Judgement afterWaivers(List<LimitCheck> checks) {
        boolean broken = checks.stream().anyMatch(check -> check.outcome() == LimitCheck.Outcome.BROKEN);
        boolean incomplete = !obstacles.isEmpty() || checks.stream().anyMatch(LimitCheck::undecided);
        Word word = switch (ExitPolicy.afterWaivers(verdict.exitCode(), broken, incomplete)) {
            case WITHIN_LIMITS -> Word.PASS;
            case NOT_COMPARABLE -> obstacles.isEmpty() ? Word.NOT_EXACT : Word.NOT_COMPARABLE;
            default -> verdict;
        };
        return new Judgement(word, baseline, checks, replacedLimits, grown, obstacles);
    }

    /** The limits with this outcome. */
    public List<LimitCheck> limits(LimitCheck.Outcome outcome) {
        return limits.stream().filter(check -> check.outcome() == outcome).toList();
    }

    /** The name of the baseline; the empty string if none was requested. */
    public String baselineName() {
        return baseline.map(Earlier::name).orElse("");
    }
}
