package dev.postage.report.document.section;

import dev.postage.report.document.TestSuite;
import dev.postage.report.document.TestSuite.Check;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The tests of a suite that grew: those that break a limit under the change that explains it, and those that don't under
 * the reason.
 */
record SuiteCauses(TestSuite suite, SuiteTables tables) {

    private static final int MAX_ALTERNATIVES = 3;

    /** Each cause with its tests, then the broken limits that have none. */
    Content broken() {
        Map<TestSuite.TestName, List<Check>> remaining = byTest(suite.limits(Outcome.BROKEN));
        Content content = new Content();
        for (TestSuite.Cause cause : suite.causes()) {
            List<Check> checks = new ArrayList<>();
            cause.tests().stream()
                    .filter(remaining::containsKey)
                    .forEach(test -> checks.addAll(remaining.remove(test)));
            content.gap()
                    .add(new Block.Paragraph(headline(cause)))
                    .indented(new Content().add(tables.checks(checks)).add(alternatives(cause)));
        }
        List<Check> others = remaining.values().stream().flatMap(List::stream).toList();
        return others.isEmpty()
                ? content
                : content.gap().labelled(suite.causes().isEmpty() ? "" : "Other broken limits:", tables.checks(others));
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
        waivedByReason()
                .forEach((reason, checks) -> content.labelled("Because " + reason + ":", tables.checks(checks)));
        if (!content.isEmpty()) {
            content.paragraph(
                    "Postage does not compare resources, settings or test data. To fail on growth whatever its"
                            + " cause, set a limit such as '*:instructions<=+50%'.");
        }
        return content;
    }

    Map<String, List<Check>> waivedByReason() {
        return suite.limits().stream()
                .filter(check -> check.waiver().isPresent())
                .sorted(SuiteTables.LARGEST_CHANGE_FIRST)
                .collect(Collectors.groupingBy(
                        check -> check.waiver().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
    }

    private static Map<TestSuite.TestName, List<Check>> byTest(List<Check> checks) {
        return checks.stream()
                .collect(Collectors.groupingBy(
                        check -> new TestSuite.TestName(check.name(), check.descriptor()),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }
}
