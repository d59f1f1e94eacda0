package dev.postage.report.cli.upgrade;

import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.code.ProjectCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the ordinary tests of a project cost at one commit.
 *
 * @param suites by the name of the module; without the modules in which no test ran
 * @param outcomes of the first run with the agent
 * @param excused the tests that failed in that run, but passed without the agent
 * @param recounted those of them that then passed with the agent and longer timeouts; their costs are from that run
 * @param code the main code of all modules, including those without tests
 */
record CountedSuites(
        Map<String, SuiteCost> suites,
        TestOutcomes outcomes,
        List<ReportedTest> excused,
        List<ReportedTest> recounted,
        ProjectCode code) {

    /** The tests that fail without the agent too. */
    List<ReportedTest> failing() {
        return failedExcept(excused);
    }

    /** The tests that were counted only up to a failure. */
    List<ReportedTest> unfinished() {
        return failedExcept(recounted);
    }

    private List<ReportedTest> failedExcept(List<ReportedTest> others) {
        return outcomes.failures().keySet().stream()
                .filter(test -> !others.contains(test))
                .toList();
    }

    /** The costs of a module without its unfinished tests; empty if no test ran in it. */
    Optional<SuiteCost> finished(String module) {
        List<ReportedTest> unfinished = unfinished();
        return Optional.ofNullable(suites.get(module))
                .map(suite -> suite.withTests(suite.tests().stream()
                        .filter(row -> unfinished.stream().noneMatch(test -> test.isRunOf(module, row.method())))
                        .toList()));
    }
}
