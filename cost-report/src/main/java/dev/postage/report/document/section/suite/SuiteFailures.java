package dev.postage.report.document.section.suite;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.code.classes.LogArguments;
import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.TestSuite.Cause;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.diagnosis.Advice;
import dev.postage.report.document.section.diagnosis.GrowthSections;
import dev.postage.report.document.section.suite.SuiteTables.CheckRow;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tests of all suites that broke a limit, each under the change in the code that explains it. */
public final class SuiteFailures {
    private static final int MAX_ALTERNATIVES = 3;

    private final Map<ChangedCode, Cause> causes = new LinkedHashMap<>();

    private final Map<ChangedCode, List<CheckRow>> explained = new HashMap<>();
    private final List<CheckRow> unexplained = new ArrayList<>();

    private final Set<String> accepted = new HashSet<>();

    private SuiteFailures() {}

    public static Section of(ReportDocument report, Verbosity verbosity) {
        SuiteFailures failures = new SuiteFailures();
        Content statements = new Content();
        for (TestSuite suite : report.suites()) {
            SuiteTables tables = new SuiteTables(suite);
            failures.add(suite, tables, report.suites().size() > 1 ? suite.withLabel("") : "");
            statements.add(
                    new SuiteStatements(suite, tables, verbosity.verbose() || verbosity.allTests()).ofBreaches());
        }
        Content content = failures.tables(report).add(statements);
        List<TestSuite.Check> checks = failures.checks();
        NewExceptions.in(report, checks).ifPresent(content::paragraph);
        String size = size(checks);
        Content remainder = GrowthSections.ofSuites(report, true);
        if (!remainder.isEmpty()) {
            content.gap().add(remainder);
        }
        if (!content.isEmpty()) {
            Optional<String> advice =
                    checks.isEmpty() ? Advice.toAcceptRemainder(report) : Advice.toAcceptSuites(report, checks);
            advice.ifPresent(content.gap()::paragraph);
        }
        return content.toSection(
                        report.hasOnlySuites() ? "Broken limits" : "Broken limits in tests",
                        Tone.BAD,
                        Prominence.PROBLEM)
                .withRemark(size.isEmpty() ? sizeOfRemainder(report) : size);
    }

    /** The causes that fail the suites, in the order of this section. */
    public static List<Cause> causes(ReportDocument report) {
        SuiteFailures failures = new SuiteFailures();
        report.suites().forEach(suite -> failures.add(suite, new SuiteTables(suite), ""));
        return failures.ranked();
    }

    private List<Cause> ranked() {
        return Block.Series.ranked(
                causes.values(), cause -> SuiteTables.growth(explained.getOrDefault(cause.code(), List.of())));
    }

    private static String sizeOfRemainder(ReportDocument report) {
        return new Account(report)
                .largeGrowth()
                .filter(growth -> growth.fails()
                        && growth.metric() == Metric.INSTRUCTIONS
                        && growth.before().difference() > 0)
                .map(growth -> Headline.work(growth.now(), Optional.of(growth.before())) + " in the background")
                .findFirst()
                .orElse("");
    }

    /** In the order of the tables. */
    private List<TestSuite.Check> checks() {
        return Stream.concat(
                        causes.keySet().stream().map(code -> explained.getOrDefault(code, List.of())),
                        Stream.of(unexplained))
                .flatMap(rows -> SuiteTables.ranked(rows).stream())
                .map(CheckRow::check)
                .toList();
    }

    /** The worst growth, for the first line; empty without a baseline. */
    private static String size(List<TestSuite.Check> checks) {
        return checks.stream()
                .filter(check -> check.baseline()
                        .filter(before -> before.compareTo(check.actual()) < 0)
                        .isPresent())
                .min(Comparator.comparingInt((TestSuite.Check check) ->
                                Severity.rank(check.measure().id()))
                        .thenComparing(SuiteFailures::isFromZero)
                        .thenComparing(SuiteTables.LARGEST_CHANGE_FIRST))
                .map(check -> "at worst " + growth(check))
                .orElse("");
    }

    /** Queries and waits are few, so their numbers say more than a factor does. */
    private static String growth(TestSuite.Check check) {
        MetricId metric = check.measure().id();
        return Severity.rank(metric) == Severity.rank(Metric.INSTRUCTIONS) && !isFromZero(check)
                ? Headline.growth(metric, check.actual(), check.baseline())
                : MetricWords.change(check.measure().id(), check.baseline().orElseThrow(), check.actual());
    }

    private static boolean isFromZero(TestSuite.Check check) {
        return check.baseline().orElseThrow().difference() <= 0;
    }

    /** How many different causes fail the suites. All failures without a known cause count as one. */
    public static long count(ReportDocument report) {
        List<TestSuite> failed = report.suites().stream()
                .filter(suite -> suite.outcome() != ExitCode.WITHIN_LIMITS)
                .toList();
        return failed.stream()
                        .flatMap(suite -> suite.causes().stream())
                        .map(Cause::code)
                        .distinct()
                        .count()
                + (failed.stream().anyMatch(suite -> suite.causes().isEmpty()) ? 1 : 0);
    }

    /** @param label follows the name of each test */
    private void add(TestSuite suite, SuiteTables tables, String label) {
        Map<TestSuite.TestName, ChangedCode> blamed = new HashMap<>();
        for (Cause cause : suite.causes()) {
            causes.merge(cause.code(), cause, SuiteFailures::merged);
            cause.tests().forEach(test -> blamed.putIfAbsent(test, cause.code()));
        }
        for (TestSuite.Check check : suite.limits(Outcome.BROKEN)) {
            ChangedCode code = blamed.get(check.test());
            List<CheckRow> rows =
                    code == null ? unexplained : explained.computeIfAbsent(code, key -> new ArrayList<>());
            rows.add(tables.row(check, label));
        }
    }

    static Cause merged(Cause one, Cause other) {
        return new Cause(
                one.code(),
                Stream.concat(one.tests().stream(), other.tests().stream()).toList(),
                one.alternatives().stream()
                        .filter(Set.copyOf(other.alternatives())::contains)
                        .toList(),
                one.indirect().flatMap(first -> other.indirect()));
    }

    private Content tables(ReportDocument report) {
        CauseFormatter formatter = new CauseFormatter(report.suites());
        Map<TestSuite.TestName, List<ChangedCode>> contributors = new HashMap<>();
        report.suites().stream()
                .flatMap(suite -> suite.tests().stream())
                .forEach(test -> contributors
                        .computeIfAbsent(
                                new TestSuite.TestName(
                                        test.name(), test.method().descriptor()),
                                any -> new ArrayList<>())
                        .addAll(test.contributors()));
        new Account(report)
                .acceptances().stream().filter(Acceptance::accepted).forEach(each -> accepted.add(each.cause()));
        boolean hasTable = !ChangedMethod.in(report).isEmpty();
        Content content = new Content()
                .series(
                        "cause",
                        ranked(),
                        cause -> new Content()
                                .gap()
                                .add(new Block.Paragraph(Text.code(CauseFormatter.name(cause.code()))
                                        .then(formatter.afterName(cause) + printing(report, cause.code()) + ":")))
                                .indented(alternatives(cause, contributors, true))
                                .labelled("", SuiteTables.checks(explained.getOrDefault(cause.code(), List.of())))
                                .indented(alternatives(hasTable ? withoutMethods(cause) : cause, contributors, false)));
        return unexplained.isEmpty()
                ? content
                : content.gap()
                        .labelled(causes.isEmpty() ? "" : "Other broken limits:", SuiteTables.checks(unexplained));
    }

    static String printing(ReportDocument report, ChangedCode cause) {
        return ChangedMethod.in(report).stream()
                .filter(method -> method.cause().equals(cause.family()))
                .flatMap(method -> method.lines().stream())
                .filter(line -> cause.line().equals(Optional.of(line.line()))
                        && line.description().startsWith(LogArguments.PRINTS))
                .map(line -> ". That line " + line.description())
                .findFirst()
                .orElse("");
    }

    /** If the cause was measured, the table of changed methods says more about the others than their names do. */
    private static Cause withoutMethods(Cause cause) {
        List<ChangedCode> others = cause.alternatives().stream()
                .filter(other -> other.method().isEmpty() || cause.indirect().isPresent())
                .toList();
        return new Cause(cause.code(), cause.tests(), others, cause.indirect());
    }

    /** @param adding whether to list the other methods that visibly add work, or else all the remaining changes */
    private Content alternatives(Cause cause, Map<TestSuite.TestName, List<ChangedCode>> byTest, boolean adding) {
        Set<String> contributors = cause.tests().stream()
                .flatMap(test -> byTest.getOrDefault(test, List.of()).stream())
                .map(code -> AcceptLine.nameOf(code.className(), code.method()))
                .collect(Collectors.toCollection(HashSet::new));
        if (contributors.contains(
                AcceptLine.nameOf(cause.code().className(), cause.code().method()))) {
            // it has taken the place of an accepted cause
            contributors.addAll(accepted);
        }
        Map<String, List<String>> names = cause.alternatives().stream()
                .filter(other -> addsWork(other, cause.code(), contributors) == adding)
                .collect(Collectors.groupingBy(
                        other -> adding ? "Also adding work" : relation(other, cause.code()),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                other -> ShortNames.withoutPackage(CauseFormatter.name(other)), Collectors.toList())));
        Content content = new Content();
        names.forEach((relation, all) ->
                content.paragraph(relation + ": " + PlainText.abridged(all, ", ", MAX_ALTERNATIVES, "change")));
        return content;
    }

    private static boolean addsWork(ChangedCode other, ChangedCode cause, Set<String> contributors) {
        String name = AcceptLine.nameOf(other.className(), other.method());
        return other.method().isPresent()
                && contributors.contains(name)
                && !name.equals(AcceptLine.nameOf(cause.className(), cause.method()));
    }

    private static String relation(ChangedCode other, ChangedCode cause) {
        if (other.kind() == CodeChange.Kind.RESOURCE) {
            return "Resources that have also changed";
        }
        return other.kind() == CodeChange.Kind.LIBRARY && other.subject().equals(cause.subject())
                ? "Upgraded with it"
                : "Also changed, but less likely the cause";
    }
}
