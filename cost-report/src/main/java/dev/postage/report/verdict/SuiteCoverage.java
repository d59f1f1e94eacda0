package dev.postage.report.verdict;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the check of a suite covered.
 *
 * @param unchecked the rows that neither pass nor fail
 * @param tolerated the reasons that may apply to every row without making the check worthless
 * @param absent the names of the baseline's tests that did not run
 * @param outside the large growth of startup and of the remainder
 * @param lacking what a saved baseline lacks, if that could hide growth
 */
public record SuiteCoverage(
        Map<MethodKey, Unchecked> unchecked,
        Set<Unchecked> tolerated,
        List<String> absent,
        Methods methods,
        List<LargeGrowth> outside,
        Set<Lack> lacking) {
    public static final SuiteCoverage NONE =
            new SuiteCoverage(Map.of(), Set.of(), List.of(), new Methods(List.of(), Set.of()), List.of(), Set.of());

    /**
     * The methods that are to be checked.
     *
     * @param changed the methods of the main code that are new or have changed, as far as the baseline can tell
     * @param inBackground the changed methods that were compared on threads that worked for no row
     */
    public record Methods(List<CodeChange> changed, Set<MethodKey> inBackground) {}

    /** A copy with other reasons and absent tests. */
    public SuiteCoverage withRows(Map<MethodKey, Unchecked> reasons, List<String> absentTests) {
        return new SuiteCoverage(reasons, tolerated, absentTests, methods, outside, lacking);
    }

    /** A copy for other changes, such as those of all modules. */
    public SuiteCoverage withChanged(List<CodeChange> changed) {
        return with(new Methods(changed, methods.inBackground()));
    }

    SuiteCoverage withBackground(Set<MethodKey> compared) {
        return with(new Methods(methods.changed(), compared));
    }

    private SuiteCoverage with(Methods other) {
        return new SuiteCoverage(unchecked, tolerated, absent, other, outside, lacking);
    }

    /** A copy for a baseline that lacks these things. */
    public SuiteCoverage withLacking(Set<Lack> lacks) {
        return new SuiteCoverage(unchecked, tolerated, absent, methods, outside, lacks);
    }

    /**
     * Whether any of these rows has a result that a verdict can rest on. A row without a baseline is enough if all the
     * changed code is new, as in a new module, because none of it can have grown.
     */
    public boolean isConclusive(List<JudgedTest> rows) {
        boolean allNew = unchecked.isEmpty()
                && absent.isEmpty()
                && !methods.changed().isEmpty()
                && methods.changed().stream().allMatch(code -> code.kind() == CodeChange.Kind.ADDED);
        return rows.stream().anyMatch(row -> !row.cost().isSetUp() && hasResult(row, allNew));
    }

    private boolean hasResult(JudgedTest row, boolean allNew) {
        Unchecked reason = unchecked.get(row.method());
        if (reason == null) {
            return !row.checks().isEmpty() || (allNew && row.runsBefore() == 0);
        }
        return tolerated.contains(reason) || (reason == Unchecked.FAILING && failsOnlySometimes(row.cost()));
    }

    private static boolean failsOnlySometimes(TestCost row) {
        return row.runs().thrown() > 0 && row.runs().thrown() < row.allRuns().runs();
    }

    /** Whether a row asks the same of the code as it did in the baseline. */
    public boolean doesSameWork(JudgedTest row) {
        return row.runsBefore() > 0
                && !row.edited()
                && unchecked.getOrDefault(row.method(), Unchecked.WAIVED) == Unchecked.WAIVED;
    }

    /**
     * The methods that did at least half of their work in those of these rows that were compared and checked. For a new
     * method, any such row will do. The result includes those {@link Methods#inBackground}.
     */
    public Set<MethodKey> checkedCode(List<JudgedTest> rows) {
        Map<Boolean, List<TestCost>> byResult = rows.stream()
                .collect(Collectors.partitioningBy(
                        row -> row.runsBefore() > 0 && !unchecked.containsKey(row.method()),
                        Collectors.mapping(JudgedTest::cost, Collectors.toList())));
        Map<MethodKey, Counts> checked = SuiteCost.methodWork(byResult.get(true));
        Map<MethodKey, Counts> rest = SuiteCost.methodWork(byResult.get(false));
        methods.changed().stream()
                .filter(change -> change.kind() == CodeChange.Kind.ADDED)
                .forEach(change -> rest.remove(change.key()));
        checked.entrySet()
                .removeIf(each -> each.getValue().instructions()
                        < rest.getOrDefault(each.getKey(), Counts.ZERO).instructions());
        return Stream.concat(checked.keySet().stream(), methods.inBackground().stream())
                .collect(Collectors.toSet());
    }

    /**
     * The methods that ran in those rows of its suite that have nothing to be compared with, since they are new or
     * edited.
     */
    public Set<MethodKey> measuredCode(JudgedSuite suite) {
        Set<Unchecked> reasons = EnumSet.of(Unchecked.NEW, Unchecked.EDITED, Unchecked.OTHER_DATA);
        return SuiteCost.methodCosts(Stream.concat(
                                suite.replacedRows(),
                                suite.cost().tests().stream()
                                        .filter(row -> reasons.contains(unchecked.get(row.method()))))
                        .toList())
                .keySet();
    }
}
