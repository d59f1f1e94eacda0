package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.ProcessCost;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Lack;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.overall.ExitPolicy;
import dev.postage.report.verdict.overall.ShardPolicy;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * @param causes the changes in the code that explain broken limits on growth, starting with the one that explains most
 * @param notices the changes that explain growth which is too small to fail, in the same order
 * @param leftOut tests whose counts cannot be trusted, and which are not among {@code tests}
 * @param process all the work of the JVMs that handled requests; empty unless a row is that of a request
 * @param snapshots the names of the files that were written while their JVMs were still running
 * @param libraryWarnings sentences about libraries that the agent does not support, and about stale counts files
 * @param scope what its check covered. JSON of earlier releases does not have it
 * @param lines present if the tests were counted by source line
 */
public record TestSuite(
        Optional<String> label,
        @AtLeast(0) int exitCode,
        Unit unit,
        @AtLeast(1) int jvms,
        Map<String, String> conditions,
        @JsonProperty("metrics") @OmittedIfEmpty List<MetricId> extraMetrics,
        @JsonProperty(TESTS) List<Test> tests,
        List<Check> limits,
        Optional<Comparison> baseline,
        List<Coverage.Uncounted> failedClasses,
        List<String> unfinishedFiles,
        @OmittedIfEmpty Map<String, String> metricProblems,
        @OmittedIfEmpty Map<String, String> uncountedMetrics,
        @OmittedIfEmpty List<MetricId> unmeasuredLimits,
        @OmittedIfEmpty List<Cause> causes,
        @OmittedIfEmpty List<Cause> notices,
        @OmittedIfEmpty List<LeftOut> leftOut,
        Optional<ProcessCost> process,
        @OmittedIfEmpty List<String> snapshots,
        @OmittedIfEmpty List<String> libraryWarnings,
        Optional<NotCompared> notCompared,
        @JsonProperty("account") Optional<Checked> scope,
        Optional<SuiteLineCosts> lines) {

    /** The JSON property that lists the tests. Only a suite has it. */
    public static final String TESTS = "points";

    /** The meaning of its {@code conditions}. */
    public Fingerprint fingerprint() {
        return new Fingerprint(new TreeMap<>(conditions));
    }

    /**
     * A test, endpoint, listener or job.
     *
     * @param name {@code package.Class.method} or {@code POST /orders}, which the patterns of limits match; overloads share it
     * @param method the method under its source name
     * @param endedByException how many runs ended with an exception
     * @param first the first run in each JVM
     * @param later all other runs
     * @param baseline present if the suite was compared with a baseline; JSON of earlier releases never has it
     * @param firstItems the SQL statements of the first runs, the most frequent first
     * @param laterItems the same for the later runs
     * @param oneTime the part of a run's mean cost that was one-time work; empty if the agent of an earlier release counted it
     * @param baselineOneTime the same for {@code baseline}, if it was recorded there
     * @param expectsException present and true if the test passes by throwing an exception
     * @param request present if its runs are requests to a service
     * @param continued present and true in the difference of two snapshots, if the lowest and highest costs may be from before it
     * @param handsOver present and true if it is a test whose cost includes work on other threads
     * @param setUp present and true if it is a set-up method, which is only listed if it has grown
     * @param contributors the changes that visibly add to its growth, if it ran several
     * @param rule the name of the rule that has decided about it; empty without a baseline
     * @param causeOnlyCalls only in the JSON of earlier releases, whose cause could have all its growth from a
     *     contributor
     */
    public record Test(
            String name,
            @UnwrappedMethod MethodKey method,
            @AtLeast(0) long endedByException,
            RunCosts first,
            Optional<RunCosts> later,
            Optional<Recorded> baseline,
            @OmittedIfEmpty List<TestItem> firstItems,
            @OmittedIfEmpty List<TestItem> laterItems,
            Optional<Recorded> oneTime,
            Optional<Recorded> baselineOneTime,
            Optional<Boolean> expectsException,
            Optional<Request> request,
            Optional<Boolean> continued,
            Optional<Boolean> handsOver,
            Optional<Boolean> setUp,
            @OmittedIfEmpty List<ChangedCode> contributors,
            Optional<String> rule,
            Optional<Boolean> causeOnlyCalls) {

        /** What it stands for. */
        public RowKind kind() {
            return request.map(Request::kind).orElse(setUp.isPresent() ? RowKind.SET_UP : RowKind.TEST);
        }
    }

    /**
     * What a row of requests stands for.
     *
     * @param failed whether these are the failed requests, which have a row of their own
     * @param nested whether any of them also counts towards a test
     */
    public record Request(RowKind kind, boolean failed, boolean nested) {}

    /**
     * A change in the code, with the tests whose growth it best explains.
     *
     * @param tests each exceeds a limit on growth, and is listed under no other cause; the largest growth first
     * @param alternatives other changes that add to that growth or can affect all of these tests, the likeliest first
     * @param indirect present and true if the change was not seen to grow by enough, and is only the likeliest one
     */
    public record Cause(
            ChangedCode code, List<TestName> tests, List<ChangedCode> alternatives, Optional<Boolean> indirect) {
        /** The same change with the tests of both, as when several modules name it. */
        public Cause plus(Cause other) {
            return new Cause(
                    code,
                    Stream.concat(tests.stream(), other.tests.stream()).toList(),
                    alternatives.stream()
                            .filter(Set.copyOf(other.alternatives)::contains)
                            .toList(),
                    indirect.flatMap(_ -> other.indirect));
        }
    }

    /** Identifies a test, as in its {@link Check}s. */
    public record TestName(String name, String descriptor) {}

    /**
     * A test that is neither judged nor saved.
     *
     * @param reason a clause, such as "it overflowed the stack"
     */
    public record LeftOut(String name, String reason) {}

    /**
     * The mean cost of a run. In a baseline, both are empty for a new test.
     *
     * @param first of the first runs
     * @param later of the later runs
     */
    public record Recorded(Optional<Amounts> first, Optional<Amounts> later) {}

    /**
     * One limit checked for one test.
     *
     * @param name of the test
     * @param descriptor of its method
     * @param measure what is limited
     * @param outcome whether the limit holds
     * @param actual the most expensive run for a fixed limit, the mean for a limit on growth. That mean and the
     *     baseline's leave out one-time work if both recorded it, except for a {@code cold.} measure
     * @param baseline the mean in the baseline, for a limit on growth
     * @param allowed the highest allowed value; empty if there is nothing to grow from
     * @param limit the limit and where it was set; JSON of earlier releases does not have it
     * @param waiver why a default limit holds although the value is above it
     * @param lastSaved the mean at the last save, if growth has added up over several saves; {@code baseline} is then the mean before them
     */
    public record Check(
            String name,
            String descriptor,
            Measure measure,
            LimitCheck.Outcome outcome,
            Amount actual,
            Optional<Amount> baseline,
            Optional<Allowance> allowed,
            Optional<Limit> limit,
            Optional<Waiver.Granted> waiver,
            Optional<Amount> lastSaved) {
        /** The test that was checked. */
        public TestName test() {
            return new TestName(name, descriptor);
        }

        /** Whether it only holds for this reason. */
        public boolean isWaivedBy(Waiver reason) {
            return waiver.isPresent() && waiver.get().reason() == reason;
        }

        /** Empty if the limit is unknown. */
        public Optional<LimitCheck> asLimitCheck() {
            return limit.map(known -> new LimitCheck(known, actual, baseline, allowed, outcome));
        }

        Check withResultOf(LimitCheck it) {
            return new Check(
                    name, descriptor, measure, it.outcome(), actual, baseline, allowed, limit, it.waiver(), lastSaved);
        }
    }

    /**
     * The baseline that was asked for.
     *
     * @param name of the baseline
     * @param obstacles the conditions that prevent the comparison, by name
     * @param missingMetrics metrics whose growth is limited but which the baseline did not measure
     * @param otherPlatform present if it comes from another platform
     * @param lacks what it would need to show all growth
     */
    public record Comparison(
            String name,
            Map<String, Condition> obstacles,
            @OmittedIfEmpty List<MetricId> missingMetrics,
            Optional<PlatformEffect> otherPlatform,
            @OmittedIfEmpty List<Lack> lacks) {}

    /**
     * The two values of a condition. A value that was not recorded is the empty string.
     *
     * @param before in the baseline
     * @param now in this suite
     */
    public record Condition(String before, String now) {}

    /**
     * The result of a suite, with the costs of its lines if they were counted.
     *
     * @param saving whether a baseline is being saved
     */
    public static TestSuite of(JudgedSuite judged, boolean saving, Optional<SuiteLineCosts> lines) {
        return SuiteBuilder.suite(judged, judged.exitCode(saving), lines);
    }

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
        return ExitCode.of(exitCode);
    }

    /** The limits with this outcome. */
    public List<Check> limits(LimitCheck.Outcome outcome) {
        return limits.stream().filter(check -> check.outcome() == outcome).toList();
    }

    /** For each test, the limits that it breaks, or those that it exceeds without failing. */
    public Map<TestName, List<Check>> exceeded(boolean failing) {
        return limits.stream()
                .filter(check -> failing
                        ? check.outcome() == LimitCheck.Outcome.BROKEN
                        : check.waiver().isPresent())
                .collect(Collectors.groupingBy(Check::test));
    }

    /** What its check covered. */
    public Checked checked() {
        return scope.orElse(Checked.UNKNOWN);
    }

    /** Whether all its rows are new tests, and all their counts are complete. */
    public boolean hasOnlyNewTests() {
        long added = checked().compared().notChecked().stream()
                .filter(row -> row.reason() == Unchecked.NEW)
                .count();
        return added == tests.size()
                && checked().outside().stream().noneMatch(LargeGrowth::fails)
                && unfinishedFiles.isEmpty()
                && failedClasses.isEmpty()
                && unmeasuredLimits.isEmpty();
    }

    /** A copy of this suite that may pass with only new tests, for example if other shards have the old ones. */
    public TestSuite allowingNewTests() {
        return with(label, ShardPolicy.ofSuite(outcome(), hasOnlyNewTests()).code(), scope);
    }

    public TestSuite labelled(Optional<String> other) {
        return with(other, exitCode, scope);
    }

    public TestSuite mapChecked(UnaryOperator<Checked> change) {
        return with(label, exitCode, scope.map(change));
    }

    /** The same suite in a result that these rules keep from passing. */
    TestSuite overruledBy(List<String> rules, boolean required) {
        return with(label, ExitCode.NOT_COMPARABLE.code(), scope.map(own -> own.requiring(required, rules)));
    }

    /** What remains of a breach with these checks. */
    TestSuite afterWaivers(List<Check> checks, Checked other, UnaryOperator<Cause> blame) {
        Set<TestName> broken = checks.stream()
                .filter(check -> check.outcome() == LimitCheck.Outcome.BROKEN)
                .map(Check::test)
                .collect(Collectors.toSet());
        List<Cause> open = causes.stream()
                .map(it -> new Cause(
                        it.code(),
                        it.tests().stream().filter(broken::contains).toList(),
                        it.alternatives(),
                        it.indirect()))
                .filter(cause -> !cause.tests().isEmpty())
                .map(blame)
                .toList();
        boolean fails = !broken.isEmpty() || other.outside().stream().anyMatch(LargeGrowth::fails);
        ExitCode code =
                ExitPolicy.afterWaivers(outcome(), fails, other.incomplete().orElse(false));
        return with(label, code.code(), Optional.of(other), checks, open, notices);
    }

    private TestSuite with(Optional<String> otherLabel, int otherExitCode, Optional<Checked> otherScope) {
        return with(otherLabel, otherExitCode, otherScope, limits, causes, notices);
    }

    TestSuite withPlaces(UnaryOperator<ChangedCode> place) {
        UnaryOperator<List<Cause>> placed = all -> all.stream()
                .map(it -> new Cause(
                        place.apply(it.code()),
                        it.tests(),
                        it.alternatives().stream().map(place).toList(),
                        it.indirect()))
                .toList();
        return with(
                label,
                exitCode,
                scope.map(own -> own.withPlaces(place)),
                limits,
                placed.apply(causes),
                placed.apply(notices));
    }

    private TestSuite with(
            Optional<String> otherLabel,
            int otherExitCode,
            Optional<Checked> otherScope,
            List<Check> checks,
            List<Cause> otherCauses,
            List<Cause> otherNotices) {
        return new TestSuite(
                otherLabel,
                otherExitCode,
                unit,
                jvms,
                conditions,
                extraMetrics,
                tests,
                checks,
                baseline,
                failedClasses,
                unfinishedFiles,
                metricProblems,
                uncountedMetrics,
                unmeasuredLimits,
                otherCauses,
                otherNotices,
                leftOut,
                process,
                snapshots,
                libraryWarnings,
                notCompared,
                otherScope,
                lines);
    }
}
