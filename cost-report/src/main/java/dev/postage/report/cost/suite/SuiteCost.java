package dev.postage.report.cost.suite;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.ProjectCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The costs of all tests and requests that ran in one or more JVMs that the user started.
 *
 * @param jvms how many JVMs, at least 1
 * @param fingerprint the conditions that the numbers depend on, which are the same in all JVMs
 * @param metrics the metrics that were measured, the standard ones first
 * @param tests sorted by method; at least one
 * @param paths the cost by call path, starting at each test; empty unless the agent ran with {@code tree=on}
 * @param runsInPaths how many runs the paths cover; the last snapshot of a killed JVM has no paths
 * @param failedClasses classes that could not be counted
 * @param unfinishedFiles the names of counts files that a JVM reserved but never wrote
 * @param metricProblems by label, a note on each metric whose class only some of the JVMs have
 * @param uncountedMetrics why built-in metrics are missing from {@code metrics}: sentences for the user, by label
 * @param leftOut tests whose counts cannot be trusted and which are not among {@code tests}, each with the reason as a clause
 * @param code the code that the JVMs loaded
 * @param process empty unless a row is that of a request
 * @param snapshots the names of the files that were written while their JVMs were still running
 * @param libraryWarnings sentences about libraries that the agent does not support, and about stale counts files
 * @param outside the rest of their work; empty unless every counts file has it
 * @param background what the main code's methods cost on the threads that worked for no row
 * @param watched what the agent saw while it looked for repeated work
 * @param reads where the main code used a database or a server
 * @param whyIncomplete the problems that may affect any row, as sentences that name the code or file
 */
public record SuiteCost(
        int jvms,
        Fingerprint fingerprint,
        List<MetricId> metrics,
        List<TestCost> tests,
        CallTree paths,
        long runsInPaths,
        List<Coverage.Uncounted> failedClasses,
        List<String> unfinishedFiles,
        SortedMap<String, String> metricProblems,
        SortedMap<String, String> uncountedMetrics,
        SortedMap<MethodKey, String> leftOut,
        ProjectCode code,
        Optional<ProcessCost> process,
        List<String> snapshots,
        List<String> libraryWarnings,
        Optional<OutsideWork> outside,
        List<InclusiveCost> background,
        List<RepeatedCall> watched,
        SuiteReads reads,
        List<String> whyIncomplete) {

    /** Whether the rows can be saved and can pass a limit. */
    public boolean isComplete() {
        return whyIncomplete.isEmpty();
    }

    /** What each of the project's methods and each library cost in all tests together, without callees and one-time work. */
    public Map<MethodKey, Counts> methodCosts() {
        return methodCosts(tests);
    }

    /** The cost of each method and library in these rows, without callees and one-time work. */
    public static Map<MethodKey, Counts> methodCosts(List<TestCost> tests) {
        Set<String> names =
                tests.stream().map(test -> TestCost.nameOf(test.method())).collect(Collectors.toSet());
        Map<MethodKey, Counts> costs = new HashMap<>();
        tests.stream()
                .filter(test -> !test.isHandler()
                        || !names.contains(HandlerRow.parent(test.method().name())))
                .flatMap(test -> test.details().stream())
                .forEach(details -> details.uses().forEach(use -> costs.merge(use.code(), use.cost(), Counts::plus)));
        return costs;
    }

    /** The {@link MethodCost#basis} of each method in these rows together, by its stable key. */
    public static Map<MethodKey, Counts> methodTotals(List<TestCost> rows) {
        Map<MethodName, List<InclusiveCost>> byName = rows.stream()
                .flatMap(row -> row.inclusive().stream())
                .collect(Collectors.groupingBy(InclusiveCost::method));
        Map<MethodKey, Counts> totals = new HashMap<>();
        byName.values()
                .forEach(costs -> totals.merge(
                        MethodCost.keyOf(costs.get(0)), MethodCost.sum(costs).basis(), Counts::plus));
        return totals;
    }

    /** Like {@link #methodCosts(List)}, but a method includes its callees if the agent has totalled it. */
    public static Map<MethodKey, Counts> methodWork(List<TestCost> rows) {
        Map<MethodKey, Counts> totals = methodTotals(rows);
        Map<MethodKey, Counts> costs = methodCosts(rows);
        // a module that only supports these tests is not measured in them
        rows.stream()
                .flatMap(row -> row.details().stream())
                .flatMap(details -> details.uses().stream())
                .filter(use -> use.scaffolding() && !totals.containsKey(SourceNames.stable(use.code())))
                .forEach(use -> costs.computeIfPresent(use.code(), (key, cost) -> remainder(cost, use.cost())));
        costs.replaceAll((method, own) -> totals.getOrDefault(SourceNames.stable(method), own));
        return costs;
    }

    /** Null if nothing remains. */
    private static Counts remainder(Counts all, Counts part) {
        return all.instructions() > part.instructions() ? all.minus(part) : null;
    }

    /** Whether any row is a test. */
    public boolean hasTests() {
        return tests.stream().anyMatch(test -> test.row().kind() == RowKind.TEST);
    }

    /** The same suite as fixed limits see it: with scaffolding, and without set-up. */
    public SuiteCost withScaffolding() {
        return withTests(tests.stream()
                .filter(row -> !row.isSetUp())
                .map(TestCost::withScaffolding)
                .toList());
    }

    /** Whether the agent has kept scaffolding apart, and its rows leave that out. */
    public boolean leavesOutScaffolding() {
        return tests.stream().anyMatch(row -> row.whole().isPresent());
    }

    /** The same suite with other rows. */
    public SuiteCost withTests(List<TestCost> rows) {
        return with(rows, code, outside);
    }

    /** The same suite with other rows, code and work outside the rows. */
    public SuiteCost with(List<TestCost> rows, ProjectCode otherCode, Optional<OutsideWork> otherWork) {
        return new SuiteCost(
                jvms,
                fingerprint,
                metrics,
                rows,
                paths,
                runsInPaths,
                failedClasses,
                unfinishedFiles,
                metricProblems,
                uncountedMetrics,
                leftOut,
                otherCode,
                process,
                snapshots,
                libraryWarnings,
                otherWork,
                background,
                watched,
                reads,
                whyIncomplete);
    }
}
