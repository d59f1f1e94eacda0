package dev.postage.report.verdict;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Why a changed method was not checked. If modules or shards differ, the later constant says more. */
public enum MethodGap {
    /** The method may have run, but has no cost of its own, as in a cost test or an inlined copy among mocks. */
    UNMEASURED,
    /** No test runs it. */
    NO_TEST,
    /** No test that ran calls it, but the build has others, such as integration tests. */
    TESTS_NOT_RUN,
    /** The method ran, but only as one-time work, or on a thread that worked for no test. */
    OUTSIDE_TESTS,
    /** Tests that run it, or may do so, have no counts at one of the commits. */
    UNCOUNTED_TESTS,
    /** Only new tests run it. */
    NEW_TESTS,
    /** New, edited or deleted tests do most of its work. */
    CHANGED_TESTS,
    /** Most of its work is in tests that fail at one of the commits. */
    FAILING_TESTS,
    /** Most of its work is in tests that have random data, or that grew without a known cause. */
    VARYING_TESTS;

    /** Gives the reason for any method that the suite has not checked, by the rows that did most of its work. */
    public static Function<MethodKey, MethodGap> in(JudgedSuite suite) {
        Map<MethodGap, List<TestCost>> rows = new EnumMap<>(MethodGap.class);
        rows.put(CHANGED_TESTS, new ArrayList<>(suite.replacedRows().toList()));
        List<TestCost> checked = new ArrayList<>();
        for (JudgedTest row : suite.tests()) {
            Unchecked reason = suite.coverage().unchecked().get(row.method());
            if (reason == null && row.runsBefore() > 0) {
                checked.add(row.cost());
            } else {
                rows.computeIfAbsent(reason == null ? NEW_TESTS : of(reason), _ -> new ArrayList<>())
                        .add(row.cost());
            }
        }
        Map<MethodGap, Map<MethodKey, Counts>> work = new EnumMap<>(MethodGap.class);
        rows.forEach((gap, costs) -> work.put(gap, SuiteCost.methodWork(costs)));
        Map<MethodKey, Counts> inChecked = SuiteCost.methodWork(checked);
        Map<MethodKey, Counts> inAny = suite.cost().methodCosts();
        return method -> {
            List<MethodGap> gaps = work.keySet().stream()
                    .filter(gap -> work.get(gap).containsKey(method))
                    .sorted(Comparator.comparingLong(
                            gap -> -work.get(gap).get(method).instructions()))
                    .toList();
            if (gaps.isEmpty() && inAny.containsKey(method)) {
                return UNMEASURED;
            }
            if (gaps.isEmpty()) {
                return suite.cost().code().executed().containsKey(method) ? OUTSIDE_TESTS : NO_TEST;
            }
            boolean alsoOthers = gaps.size() > 1 || inChecked.containsKey(method);
            return gaps.getFirst() == NEW_TESTS && alsoOthers ? CHANGED_TESTS : gaps.getFirst();
        };
    }

    private static MethodGap of(Unchecked reason) {
        return switch (reason) {
            case NEW -> NEW_TESTS;
            case EDITED, OTHER_DATA -> CHANGED_TESTS;
            case FAILING, REPAIRED -> FAILING_TESTS;
            case RANDOM_DATA, WAIVED -> VARYING_TESTS;
            case UNCOUNTED -> UNCOUNTED_TESTS;
        };
    }
}
