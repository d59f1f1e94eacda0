package dev.postage.report.cost.suite;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The costs of all tests and requests that ran in one or more JVMs that the user started.
 *
 * @param tests sorted by method; at least one
 * @param code the code that the JVMs loaded
 */
public record SuiteCost(
        SuiteSource source,
        List<TestCost> tests,
        ProjectCode code,
        SuiteCalls calls,
        BeyondRows beyondRows,
        SuiteProblems problems) {

    public Fingerprint fingerprint() {
        return source.fingerprint();
    }

    public List<MetricId> metrics() {
        return source.metrics();
    }

    public Optional<OutsideWork> outside() {
        return beyondRows.outside();
    }

    /** Whether the rows can be saved and can pass a limit. */
    public boolean isComplete() {
        return problems.whyIncomplete().isEmpty();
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
                        MethodCost.keyOf(costs.getFirst()),
                        MethodCost.sum(costs).basis(),
                        Counts::plus));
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
                .forEach(use -> costs.computeIfPresent(use.code(), (_, cost) -> remainder(cost, use.cost())));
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

    /** Whether the agent counted the scaffolding separately, so that the rows exclude it. */
    public boolean leavesOutScaffolding() {
        return tests.stream().anyMatch(row -> row.whole().isPresent());
    }

    /** The same suite with other rows. */
    public SuiteCost withTests(List<TestCost> rows) {
        return new SuiteCost(source, rows, code, calls, beyondRows, problems);
    }

    /** The same suite with other rows, code and work outside the rows. */
    public SuiteCost with(List<TestCost> rows, ProjectCode otherCode, Optional<OutsideWork> otherWork) {
        BeyondRows beyond = new BeyondRows(beyondRows.process(), otherWork, beyondRows.background());
        return new SuiteCost(source, rows, otherCode, calls, beyond, problems);
    }
}
