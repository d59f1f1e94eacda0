package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.RunCosts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The costs of the tests and listeners in JVMs that the user started, and the verdict on them. The JSON that
 * {@code postage read} writes is one such suite.
 *
 * @param label tells the suites of a merged report apart; empty in any other report
 * @param exitCode the verdict on this suite alone, 0 to 5
 * @param unit what an instruction count counts
 * @param jvms how many JVMs were added up, at least 1
 * @param conditions what the numbers depend on, by name
 * @param extraMetrics the metrics that were measured besides the standard ones
 * @param tests sorted by method
 * @param limits every limit that applied, in the order of the tests
 * @param baseline the baseline that the costs were to be compared with
 * @param failedClasses classes that could not be counted, which makes the numbers lower bounds
 * @param unfinishedFiles the names of counts files that a JVM reserved but never wrote
 * @param metricProblems by label, a note on each metric whose class only some of the JVMs have
 * @param uncountedMetrics why metrics are missing from the result, by label
 * @param unmeasuredLimits metrics that have a limit but were not measured
 */
public record TestSuite(
        @JsonInclude(Include.NON_ABSENT) Optional<String> label,
        @AtLeast(0) int exitCode,
        Unit unit,
        @AtLeast(1) int jvms,
        Map<String, String> conditions,

        @JsonProperty("metrics") @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<MetricId> extraMetrics,

        @JsonProperty(TESTS) List<Test> tests,
        List<Check> limits,
        @JsonInclude(Include.NON_ABSENT) Optional<Comparison> baseline,
        List<Coverage.Uncounted> failedClasses,
        List<String> unfinishedFiles,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> metricProblems,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> uncountedMetrics,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<MetricId> unmeasuredLimits) {

    /** The JSON property that lists the tests. Only a suite has it. */
    static final String TESTS = "points";

    /**
     * A test or listener.
     *
     * @param name {@code package.Class.method}, which the patterns of limits match; overloads share it
     * @param method the method under its source name
     * @param endedByException how many runs ended with an exception
     * @param first the first run in each JVM
     * @param later all other runs
     * @param baseline present if the suite was compared with a baseline; JSON of earlier releases never has it
     * @param firstItems the SQL statements of the first runs, the most frequent first
     * @param laterItems the same for the later runs
     */
    public record Test(
            String name,
            @JsonUnwrapped @JsonProperty(JsonMixIns.METHOD) MethodKey method,
            @AtLeast(0) long endedByException,
            RunCosts first,
            @JsonInclude(Include.NON_ABSENT) Optional<RunCosts> later,
            @JsonInclude(Include.NON_ABSENT) Optional<Recorded> baseline,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<TestItem> firstItems,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<TestItem> laterItems) {}

    /**
     * The mean cost of a run in the baseline. Both are empty for a new test.
     *
     * @param first of the first runs
     * @param later of the later runs
     */
    @JsonInclude(Include.NON_ABSENT)
    public record Recorded(Optional<Amounts> first, Optional<Amounts> later) {}

    /**
     * One limit checked for one test.
     *
     * @param name of the test
     * @param descriptor of its method
     * @param measure what is limited
     * @param outcome whether the limit holds
     * @param actual the most expensive run for a fixed limit, the mean for a limit on growth
     * @param baseline the mean in the baseline, for a limit on growth
     * @param allowed the highest allowed value; empty if there is nothing to grow from
     * @param limit the limit and where it was set; JSON of earlier releases does not have it
     */
    @JsonInclude(Include.NON_ABSENT)
    public record Check(
            String name,
            String descriptor,
            Measure measure,
            LimitCheck.Outcome outcome,
            Amount actual,
            Optional<Amount> baseline,
            Optional<Allowance> allowed,
            Optional<Limit> limit) {}

    /**
     * The baseline that was asked for.
     *
     * @param name of the baseline
     * @param obstacles the conditions that differ, by name; any difference prevents the comparison
     * @param missingMetrics metrics whose growth is limited but which the baseline did not measure
     */
    public record Comparison(
            String name,
            Map<String, Condition> obstacles,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<MetricId> missingMetrics) {}

    /**
     * The two values of a condition. A value that was not recorded is the empty string.
     *
     * @param before in the baseline
     * @param now in this suite
     */
    public record Condition(String before, String now) {}

    /** The metrics that were measured, the standard ones first. */
    public List<MetricId> metrics() {
        return MetricId.standardAnd(extraMetrics.stream().map(MetricId::label).toList());
    }

    /** The text followed by this suite's label in parentheses, if it has one. */
    public String withLabel(String text) {
        return text + label.map(name -> " (" + name + ")").orElse("");
    }

    /** What the exit code stands for. */
    public ExitCode outcome() {
        return ReportDocument.outcome(exitCode);
    }

    /** The limits with this outcome. */
    public List<Check> limits(LimitCheck.Outcome outcome) {
        return limits.stream().filter(check -> check.outcome() == outcome).toList();
    }

    TestSuite labelled(String other) {
        return new TestSuite(
                Optional.of(other),
                exitCode,
                unit,
                jvms,
                conditions,
                extraMetrics,
                tests,
                limits,
                baseline,
                failedClasses,
                unfinishedFiles,
                metricProblems,
                uncountedMetrics,
                unmeasuredLimits);
    }
}
