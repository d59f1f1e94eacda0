package dev.postage.report.verdict;

import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.UncountedRuns;
import java.util.List;

/** The rules that give a suite exit code 4 although it breaks no limit. */
public final class SuiteGapRules {
    public static final Rule<Facts> EDITED_TESTS = new Rule<>(
            "doubtful edit",
            "A test was edited since the baseline was saved, and the changed code that it runs may cost more.",
            it -> it.suite().tests().stream().anyMatch(row -> row.diagnosis().mayHideGrowth()));

    public static final List<Rule<Facts>> ALL = List.of(
            new Rule<>(
                    "incomplete counts",
                    "A counts file is missing, or code could not be counted that a limit depends on.",
                    SuiteGapRules::isIncomplete),
            new Rule<>(
                    "nothing compared",
                    "The base has none of a suite's rows, or was counted under other conditions.",
                    it -> it.suite().comparability().baseline().isPresent()
                            && it.suite()
                                    .checks()
                                    .allMatch(check -> check.before().isEmpty())),
            new Rule<>(
                    "undecided row",
                    "A row is over its limit, but there was no second run to rule out chance, or"
                            + " another platform may be the cause.",
                    it -> it.suite().tests().stream().anyMatch(JudgedTest::isUnsettled)
                            || it.suite().comparability().platform().stream()
                                    .anyMatch(effect -> !effect.unclear().isEmpty())),
            new Rule<>(
                    "missing metric",
                    "A limit is on a metric that one side did not count.",
                    it -> !it.suite().missingInBaseline().isEmpty()
                            || !it.suite().comparability().unmeasured().isEmpty()
                            || it.suite().hasLostMetric()),
            EDITED_TESTS,
            new Rule<>(
                    "outdated baseline",
                    "Something may have changed since a baseline was saved, and it lacks figures that could show"
                            + " growth.",
                    it -> !it.suite().coverage().lacking().isEmpty()));

    /** A suite, and whether it is to be saved as a baseline, which also needs complete counts. */
    public record Facts(JudgedSuite suite, boolean saving) {}

    private SuiteGapRules() {}

    /** The names of the rules that keep a suite from passing. */
    public static List<String> applyingTo(JudgedSuite suite, boolean saving) {
        return Rule.applying(ALL, new Facts(suite, saving));
    }

    private static boolean isIncomplete(Facts facts) {
        SuiteCost cost = facts.suite().cost();
        return cost.isComplete()
                ? !cost.problems().failedClasses().isEmpty()
                        && facts.suite().tests().stream().anyMatch(test -> limitsOneTimeWork(test, cost))
                : facts.saving() || facts.suite().checks().findAny().isPresent();
    }

    private static boolean limitsOneTimeWork(JudgedTest test, SuiteCost cost) {
        // a fixed limit skips the first request, and later ones would have reported such code
        boolean steady = test.cost().row().isRequest()
                && cost.problems().failedClasses().stream().allMatch(UncountedRuns::isTraced);
        return test.checks().stream()
                .anyMatch(check -> (!check.limit().needsBaseline() && !steady)
                        || check.limit().measure().phase() == Phase.COLD
                        || (check.before().isPresent() && !test.comparesOwnCost()));
    }
}
