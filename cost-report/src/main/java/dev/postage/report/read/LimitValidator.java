package dev.postage.report.read;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Refuses the limits that cannot apply to a suite, with a {@link LimitException} that says what to do. */
final class LimitValidator {
    private static final int MAX_EXAMPLES = 3;

    private LimitValidator() {}

    /** Parses a limit as the user wrote it. */
    static ScopedLimit applicable(String text, SuiteCost suite, boolean hasBaseline) throws LimitException {
        ScopedLimit scoped = ScopedLimit.parse(text);
        Measure measure = scoped.limit().measure();
        if (scoped.limit().complexity().isPresent()) {
            throw new LimitException(
                    text,
                    "needs the cost at several sizes, which a test suite does not have."
                            + " Use @MessageCost(sizes = ...) or postage count --sizes");
        }
        if (measure.isOfSomeMessages()) {
            throw new LimitException(
                    text,
                    "applies to the messages of a scenario. For a test or listener, write "
                            + measure.id().displayName() + "<=VALUE, which limits its most expensive run");
        }
        if (measure.phase() == Phase.RUN) {
            throw new LimitException(text, "applies to a whole program run. For a test or listener, leave out 'run.'");
        }
        if (suite.tests().stream().allMatch(test -> scoped.fitsNone(test.names()))) {
            requireNotLeftOut(scoped, text, suite);
            throw new LimitException(text, noMatch(suite));
        }
        if (scoped.limit().needsBaseline() && !hasBaseline) {
            throw new LimitException(text, "limits growth, which needs a baseline. Save one with --save-baseline main");
        }
        return scoped;
    }

    private static String noMatch(SuiteCost suite) {
        List<String> requests = suite.tests().stream()
                .filter(test -> test.method().className().isEmpty())
                .map(test -> test.names().getFirst())
                .limit(MAX_EXAMPLES)
                .toList();
        String name = suite.tests().getFirst().names().getFirst();
        return requests.isEmpty()
                ? "matches no test or listener. For example, the pattern '*" + name.substring(name.lastIndexOf('.'))
                        + "' matches " + name
                : "matches no test or request. Use a name that 'postage read --all' lists, such as '"
                        + String.join("' or '", requests) + "'";
    }

    private static void requireNotLeftOut(ScopedLimit limit, String text, SuiteCost suite) throws LimitException {
        for (Map.Entry<MethodKey, String> test : suite.problems().leftOut().entrySet()) {
            String name = TestCost.nameOf(test.getKey());
            if (!limit.fitsNone(List.of(name))) {
                throw new LimitException(
                        text, "cannot be checked. " + name + " is left out, because " + test.getValue());
            }
        }
    }

    /**
     * Rejects a metric that was not measured, which a limit from the command line or the baseline would treat as zero.
     */
    static void requireMeasured(MetricId metric, SuiteCost suite) throws LimitException {
        if (!suite.metrics().contains(metric)) {
            throw new LimitException(
                    metric.label(),
                    "needs a metric that the counts files do not have (they have "
                            + suite.metrics().stream()
                                    .map(MetricId::displayName)
                                    .collect(Collectors.joining(", ")) + "). Run the tests again"
                            + " with the agent option metrics=" + metric.label());
        }
    }
}
