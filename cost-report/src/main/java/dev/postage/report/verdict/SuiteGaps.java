package dev.postage.report.verdict;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a comparison with a baseline could not cover. None of it changes the exit code.
 *
 * @param uncounted the changed methods that ran in no row, each with the name of a thread that ran it
 * @param vanished the endpoints and listeners that no longer get requests
 * @param failing the endpoints and listeners with fewer successful requests than in the baseline, and more failed ones
 */
public record SuiteGaps(Map<CodeChange, String> uncounted, List<String> vanished, List<String> failing) {
    public static final SuiteGaps NONE = new SuiteGaps(Map.of(), List.of(), List.of());

    public static SuiteGaps of(SuiteCost suite, List<JudgedTest> rows, SavedSuite baseline) {
        List<String> failing = rows.stream()
                .filter(row -> row.cost().row().failed() && row.runsNow() > row.runsBefore())
                .map(row -> row.method().name())
                .map(name -> name.substring(0, name.length() - RowDetails.FAILED.length()))
                .filter(name -> requests(suite, name) < baseline.requests(name))
                .toList();
        List<String> vanished = baseline.vanishedFrom(suite).values().stream()
                .distinct()
                .filter(name -> !failing.contains(name) && !name.endsWith(RowDetails.FAILED))
                .toList();
        return new SuiteGaps(uncounted(suite, baseline), vanished, failing);
    }

    /** The gaps that remain once these changed methods have been compared. */
    SuiteGaps without(Set<MethodKey> methods) {
        Map<CodeChange, String> remaining = new LinkedHashMap<>(uncounted);
        remaining.keySet().removeIf(change -> methods.contains(change.key()));
        return new SuiteGaps(remaining, vanished, failing);
    }

    private static long requests(SuiteCost suite, String name) {
        return suite.tests().stream()
                .filter(row -> row.names().contains(name))
                .mapToLong(row -> row.allRuns().runs())
                .sum();
    }

    private static Map<CodeChange, String> uncounted(SuiteCost suite, SavedSuite baseline) {
        Map<MethodKey, String> threads = suite.code().otherThreads();
        Map<CodeChange, String> uncounted = new LinkedHashMap<>();
        for (CodeChange change : CodeDiff.between(baseline.code(), suite.code())) {
            if (!change.ofTests()
                    && threads.containsKey(change.key())
                    && !change.key().name().equals("<clinit>")) {
                uncounted.put(change, threads.get(change.key()));
            }
        }
        Set<MethodKey> counted =
                uncounted.isEmpty() ? Set.of() : suite.methodCosts().keySet();
        uncounted.keySet().removeIf(change -> counted.contains(change.key()));
        return uncounted;
    }
}
