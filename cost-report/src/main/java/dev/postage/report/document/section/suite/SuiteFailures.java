package dev.postage.report.document.section.suite;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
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
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Cause;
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
import java.util.function.Function;
import java.util.stream.Stream;

/** The tests of all suites that broke a limit, each under the change in the code that explains it. */
public final class SuiteFailures {
    private static final int MAX_ALTERNATIVES = 3;

    private final Map<ChangedCode, Cause> causes = new LinkedHashMap<>();

    private final Map<ChangedCode, List<CheckRow>> explained = new HashMap<>();
    private final List<CheckRow> unexplained = new ArrayList<>();

    private final Set<String> accepted = new HashSet<>();

    /** The changes that add work to a test, by its name and descriptor. */
    private final Map<String, List<ChangedCode>> contributorsByTest = new HashMap<>();

    private final Result report;

    private SuiteFailures(Result report) {
        this.report = report;
        report.suites().forEach(this::add);
    }

    public static Section of(Result report, Verbosity verbosity) {
        SuiteFailures failures = new SuiteFailures(report);
        Content content = failures.tables();
        for (TestSuite suite : report.suites()) {
            content.add(
                    new SuiteStatements(suite, new SuiteTables(report, suite), verbosity.isComplete()).ofBreaches());
        }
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
    public static List<Cause> causes(Result report) {
        return new SuiteFailures(report).ranked();
    }

    private List<Cause> ranked() {
        return Block.Series.ranked(
                causes.values(), cause -> SuiteTables.growth(explained.getOrDefault(cause.code(), List.of())));
    }

    private static String sizeOfRemainder(Result report) {
        return report.largeGrowth()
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
                : MetricWords.change(check).orElseThrow();
    }

    private static boolean isFromZero(TestSuite.Check check) {
        return check.baseline().orElseThrow().difference() <= 0;
    }

    /** How many different causes fail the suites. All failures without a known cause count as one. */
    public static long count(Result report) {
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

    private void add(TestSuite suite) {
        SuiteTables tables = new SuiteTables(report, suite);
        Map<TestSuite.TestName, ChangedCode> blamed = new HashMap<>();
        for (Cause cause : suite.causes()) {
            causes.merge(cause.code(), cause, Cause::plus);
            cause.tests().forEach(test -> blamed.putIfAbsent(test, cause.code()));
        }
        for (TestSuite.Check check : suite.limits(Outcome.BROKEN)) {
            ChangedCode code = blamed.get(check.test());
            List<CheckRow> rows = code == null ? unexplained : explained.computeIfAbsent(code, _ -> new ArrayList<>());
            rows.add(tables.row(check, tables.label()));
        }
    }

    private Content tables() {
        CauseFormatter formatter = new CauseFormatter(report.suites());
        for (TestSuite suite : report.suites()) {
            suite.tests()
                    .forEach(test -> contributorsByTest
                            .computeIfAbsent(test.name() + test.method().descriptor(), _ -> new ArrayList<>())
                            .addAll(test.contributors()));
        }
        report.acceptances().stream().filter(Acceptance::accepted).forEach(each -> accepted.add(each.cause()));
        Content content = new Content().series("cause", ranked(), cause -> entry(cause, formatter));
        if (!unexplained.isEmpty()) {
            content.gap().labelled(causes.isEmpty() ? "" : "Other broken limits:", SuiteTables.checks(unexplained));
        }
        return content;
    }

    private Content entry(Cause cause, CauseFormatter formatter) {
        Set<String> contributors = contributors(cause);
        // if the cause was measured, the table of changed methods says more about the others than their names do
        boolean inTable = cause.indirect().isEmpty()
                && !report.findings(ChangedMethod.class).isEmpty();
        List<ChangedCode> adding = new ArrayList<>();
        List<ChangedCode> others = new ArrayList<>();
        for (ChangedCode other : cause.alternatives()) {
            if (other.method().isPresent() && contributors.contains(nameOf(other))) {
                adding.add(other);
            } else if (other.method().isEmpty() || !inTable) {
                others.add(other);
            }
        }
        return new Content()
                .gap()
                .paragraph(formatter.sentence(cause).then(printing(report, cause.code()) + ":"))
                .indented(alternatives(adding, _ -> "Also adding work"))
                .labelled("", SuiteTables.checks(explained.getOrDefault(cause.code(), List.of())))
                .indented(alternatives(others, other -> relation(other, cause.code())));
    }

    /** The names of the other changes that visibly add work to the tests of a cause. */
    private Set<String> contributors(Cause cause) {
        Set<String> names = new HashSet<>();
        for (TestSuite.TestName test : cause.tests()) {
            contributorsByTest
                    .getOrDefault(test.name() + test.descriptor(), List.of())
                    .forEach(code -> names.add(nameOf(code)));
        }
        if (names.contains(nameOf(cause.code()))) {
            // it has taken the place of an accepted cause
            names.addAll(accepted);
        }
        names.remove(nameOf(cause.code()));
        return names;
    }

    private static String nameOf(ChangedCode code) {
        return AcceptLine.nameOf(code.className(), code.method());
    }

    static String printing(Result report, ChangedCode cause) {
        return report.findings(ChangedMethod.class).stream()
                .filter(method -> method.cause().equals(cause.family()))
                .flatMap(method -> method.lines().stream())
                .filter(line -> cause.line().equals(Optional.of(line.line())) && line.prints())
                .map(line -> ". That line " + line.description())
                .findFirst()
                .orElse("");
    }

    /** A line for each way in which these changes relate to a cause. */
    private static Content alternatives(List<ChangedCode> changes, Function<ChangedCode, String> relation) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (ChangedCode other : changes) {
            names.computeIfAbsent(relation.apply(other), _ -> new ArrayList<>())
                    .add(ShortNames.withoutPackage(CauseFormatter.name(other)));
        }
        Content content = new Content();
        names.forEach((how, all) ->
                content.paragraph(how + ": " + PlainText.abridged(all, ", ", MAX_ALTERNATIVES, "change")));
        return content;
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
