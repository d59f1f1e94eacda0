package dev.postage.report.verdict.overall;

import java.util.List;

/**
 * What a result has not checked, apart from single rows and changed methods.
 *
 * @param modules the modules whose tests were not all counted at both commits
 * @param tests the missing tests of each suite that has any
 * @param benchmarks the benchmarks that the change can reach, and that were left out to save time
 * @param unlimited the scenarios, services and suites that were only counted, for lack of a limit or a baseline
 * @param everything whether a check was asked for, and no row has a result
 */
public record Gaps(
        List<String> modules,
        List<MissingTests> tests,
        List<String> benchmarks,
        List<String> unlimited,
        boolean everything) {
    /** The names of the missing tests, each once. */
    public List<String> testNames() {
        return tests.stream().flatMap(each -> each.names().stream()).distinct().toList();
    }
}
