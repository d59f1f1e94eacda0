package dev.postage.report.document.section;

import dev.postage.report.document.TestSuite;
import dev.postage.report.document.TestSuite.Check;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The tests of a suite that grew: those that break a limit under the change that explains it, and those that don't under
 * the reason.
 *
 * @param complete whether every test is listed
 */
record SuiteCauses(TestSuite suite, SuiteTables tables, boolean complete) {
    private static final int MAX_TESTS = 5;
    private static final int MAX_ALTERNATIVES = 3;

    /** Each cause with its tests, then the broken limits that have none. */
    Content broken() {
        Map<TestSuite.TestName, List<Check>> remaining = byTest(suite.limits(Outcome.BROKEN));
        Content content = new Content();
        for (TestSuite.Cause cause : suite.causes()) {
            List<List<Check>> tests = new ArrayList<>();
            cause.tests().stream().filter(remaining::containsKey).forEach(test -> tests.add(remaining.remove(test)));
            content.add(new Block.Paragraph(headline(cause)))
                    .indented(listed(tests).add(alternatives(cause)))
                    .gap();
        }
        List<Check> others = remaining.values().stream().flatMap(List::stream).toList();
        content.labelled(suite.causes().isEmpty() ? "" : "Other broken limits:", tables.checks(others));
        return suite.causes().isEmpty()
                ? content
                : content.paragraph("If this growth is intended, save the baseline again.");
    }

    private static Text headline(TestSuite.Cause cause) {
        return Text.code(CauseFormatter.name(cause.code())).then(CauseFormatter.afterName(cause) + ":");
    }

    private static Content alternatives(TestSuite.Cause cause) {
        List<String> names =
                cause.alternatives().stream().map(CauseFormatter::name).toList();
        return names.isEmpty()
                ? new Content()
                : new Content()
                        .paragraph("Also changed, but less likely the cause: "
                                + PlainText.abridged(names, ", ", MAX_ALTERNATIVES));
    }

    /** The tests whose default limits are waived, by reason. */
    Content waived() {
        Content content = new Content();
        suite.limits().stream()
                .filter(check -> check.waiver().isPresent())
                .sorted(Comparator.comparing(SuiteCauses::factor).reversed())
                .collect(Collectors.groupingBy(
                        check -> check.waiver().orElseThrow(), LinkedHashMap::new, Collectors.toList()))
                .forEach((reason, checks) -> content.labelled(
                        "Because " + reason + ":",
                        listed(List.copyOf(byTest(checks).values()))));
        if (suite.limits().stream().anyMatch(check -> check.waiver().isPresent())) {
            content.paragraph(
                    "Postage does not compare resources, settings or test data. To fail on growth whatever its"
                            + " cause, set a limit such as '*:instructions<=+50%'.");
        }
        return content;
    }

    /** One is added to the old value, which may be zero. */
    private static BigDecimal factor(Check check) {
        BigDecimal before = check.baseline().map(Numbers::value).orElse(BigDecimal.ZERO);
        return Numbers.value(check.actual()).divide(before.add(BigDecimal.ONE), MathContext.DECIMAL64);
    }

    private Content listed(List<List<Check>> tests) {
        int shown = complete ? tests.size() : Math.min(MAX_TESTS, tests.size());
        Content content = new Content()
                .add(tables.checks(
                        tests.stream().limit(shown).flatMap(List::stream).toList()));
        return shown == tests.size()
                ? content
                : content.paragraph("and " + Numbers.whole(tests.size() - shown)
                        + " more that grew less; 'postage read --all' lists them here");
    }

    private static Map<TestSuite.TestName, List<Check>> byTest(List<Check> checks) {
        return checks.stream()
                .collect(Collectors.groupingBy(
                        check -> new TestSuite.TestName(check.name(), check.descriptor()),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }
}
