package dev.postage.report.document.section.suite;

import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.section.table.LimitSections;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.FormattedLimitCheck;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Amounts;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Test;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of a suite of tests and listeners. */
final class SuiteTables {
    /** Without a baseline, the largest value comes first. */
    static final Comparator<TestSuite.Check> LARGEST_CHANGE_FIRST = Comparator.comparing(
                    (TestSuite.Check check) -> Severity.factor(check.actual(), check.baseline()))
            .thenComparing(TestSuite.Check::actual, Amount::compareTo)
            .reversed();

    private final TestSuite suite;
    private final String label;
    private final Map<String, List<Test>> byName;
    private final Optional<String> comparedWith;
    private final boolean hasOneTime;

    SuiteTables(Result report, TestSuite suite) {
        this.suite = suite;
        this.label = Cells.label(report, suite);
        this.byName = suite.tests().stream().collect(Collectors.groupingBy(Test::name));
        this.hasOneTime = suite.tests().stream().anyMatch(test -> test.oneTime().isPresent());
        this.comparedWith = suite.baseline()
                .map(TestSuite.Comparison::name)
                .filter(_ ->
                        suite.tests().stream().anyMatch(test -> test.baseline().isPresent()));
    }

    /** What follows a title or a test's name if the report has several suites. */
    String label() {
        return label;
    }

    /** The later runs of a test, or else its first ones. */
    static RunCosts steadyRuns(Test test) {
        return test.later().orElse(test.first());
    }

    /** What was recorded for the same runs as {@link #steadyRuns}. */
    static Optional<Amounts> steady(Test test, Optional<TestSuite.Recorded> recorded) {
        return recorded.flatMap(both -> test.later().isPresent() ? both.later() : both.first());
    }

    static long allRuns(Test test) {
        return test.first().runs() + test.later().map(RunCosts::runs).orElse(0L);
    }

    /** The tests, starting with the most expensive. An extra metric is zero in most tests, so those are left out. */
    List<Test> ranked(MetricId metric) {
        return suite.tests().stream()
                .filter(test -> metric instanceof Metric || peak(test, metric) > 0)
                .sorted(Comparator.comparingLong(test -> -peak(test, metric)))
                .toList();
    }

    private static long peak(Test test, MetricId metric) {
        return metric.of(test.first().highest())
                + metric.of(test.later().map(RunCosts::highest).orElse(Counts.ZERO));
    }

    /** A row for the first runs and one for the later runs of each test. Changes and ranges are those of the first metric. */
    Table costs(List<Test> tests, List<MetricId> metrics) {
        Table table = of(tests);
        table.header().numbers(metrics, MetricId::displayName);
        if (showsOneTime(metrics)) {
            table.header().numbers("one-time");
        }
        comparedWith.ifPresent(baseline -> table.header().numbers("vs. " + baseline));
        table.header().numbers("runs").text(heading(tests.stream().map(Test::kind)));
        for (Test test : tests) {
            Text name = name(test);
            String firstRuns = test.first().runs() == 1 ? ", first run" : ", first runs";
            if (test.first().runs() > 0) {
                addRuns(table.row(), metrics, new Runs(test, test.first(), TestSuite.Recorded::first))
                        .add(Cell.text(test.later().isEmpty() ? name : name.then(firstRuns)));
            }
            test.later().ifPresent(later -> {
                String range = test.continued().isPresent() ? "" : range(later, metrics.getFirst());
                addRuns(table.row(), metrics, new Runs(test, later, TestSuite.Recorded::later))
                        .add(Cell.text(name.then(", later runs" + range)));
            });
        }
        return table;
    }

    /** An empty table for these tests, whose rows are named after the first kind among them. */
    static Table of(List<Test> tests) {
        RowKind first =
                tests.stream().map(Test::kind).min(Comparator.naturalOrder()).orElse(RowKind.SET_UP);
        return first == RowKind.SET_UP ? Table.light() : Table.light().listing(CauseFormatter.noun(first));
    }

    /** The heading of a column of names: {@code test or endpoint}. */
    static String heading(Stream<RowKind> kinds) {
        return kinds.distinct().sorted().map(CauseFormatter::noun).collect(Collectors.joining(" or "));
    }

    String measuredIn() {
        return "measured in " + PlainText.counted(suite.jvms(), "JVM") + " (unit: "
                + suite.unit().label() + ")";
    }

    /** Whether any test has its one-time work counted separately from its own cost. */
    boolean hasOneTime() {
        return hasOneTime;
    }

    private boolean showsOneTime(List<MetricId> metrics) {
        return hasOneTime && metrics.getFirst() == Metric.INSTRUCTIONS;
    }

    private Table.Row addRuns(Table.Row row, List<MetricId> metrics, Runs runs) {
        row.numbers(metrics, metric -> mean(runs.costs().mean(metric)));
        if (showsOneTime(metrics)) {
            row.numbers(runs.oneTimeShare());
        }
        if (comparedWith.isPresent()) {
            row.numbers(runs.sinceBaseline(metrics.getFirst()));
        }
        return row.numbers(Numbers.whole(runs.costs().runs()));
    }

    /** The first or the later runs of a test, with the function that picks the same runs elsewhere. */
    private record Runs(Test test, RunCosts costs, Function<TestSuite.Recorded, Optional<Amounts>> phase) {

        String oneTimeShare() {
            return test.oneTime()
                    .flatMap(phase)
                    .map(Amounts::instructions)
                    .map(once -> once.difference() == 0 ? "" : Numbers.share(once, costs.mean(Metric.INSTRUCTIONS)))
                    .orElse("-");
        }

        /** Leaves out one-time work if both sides have recorded it, as the limits do. */
        String sinceBaseline(MetricId metric) {
            Optional<Amounts> before = test.baseline().flatMap(phase);
            if (before.filter(known -> known.has(metric)).isEmpty()) {
                return before.isPresent() ? "-" : "new";
            }
            Optional<Amounts> once = test.oneTime().flatMap(phase);
            Optional<Amounts> onceBefore = test.baselineOneTime().flatMap(phase);
            return metric instanceof Metric && once.isPresent() && onceBefore.isPresent()
                    ? change(
                            costs.mean(metric).minus(once.get().of(metric)),
                            before.get().of(metric).minus(onceBefore.get().of(metric)))
                    : change(costs.mean(metric), before.get().of(metric));
        }
    }

    /**
     * A checked limit, with the name of its test as a table shows it.
     *
     * @param kind of its row
     */
    record CheckRow(Text test, TestSuite.Check check, RowKind kind) {

        /** Whether the check is on a request's SQL statements or other operations, which explain its other growth. */
        boolean leads() {
            return kind != RowKind.TEST
                    && SuiteLimits.isOperation(check.measure().id());
        }
    }

    CheckRow row(TestSuite.Check check, String afterName) {
        RowKind kind = byName.getOrDefault(check.name(), List.of()).stream()
                .map(Test::kind)
                .max(Comparator.naturalOrder())
                .orElse(RowKind.TEST);
        return new CheckRow(name(check.name(), check.descriptor()).then(afterName), check, kind);
    }

    /** How much the rows have grown together, for ranking their causes. A count that was zero weighs as much as a hundredfold growth. */
    static BigDecimal growth(List<CheckRow> rows) {
        BigDecimal sum = BigDecimal.ZERO;
        for (CheckRow row : rows) {
            Optional<Amount> before = row.check().baseline();
            boolean wasZero = before.isPresent() && before.get().difference() == 0;
            sum = sum.add(
                    wasZero
                            ? BigDecimal.valueOf(100)
                            : Severity.factor(row.check().actual(), before).subtract(BigDecimal.ONE));
        }
        return sum;
    }

    /** A table of checked limits, which may belong to several suites. */
    static Table checks(List<CheckRow> rows) {
        boolean broken = rows.stream().allMatch(row -> row.check().outcome() == LimitCheck.Outcome.BROKEN);
        Table table = Table.light().listing(broken ? Noun.Special.BROKEN_LIMIT : new Noun.Plain("count"));
        table.header()
                .text(heading(rows.stream().map(CheckRow::kind)), "per run")
                .numbers("before", "now", "change", "limit");
        for (CheckRow each : ranked(rows)) {
            TestSuite.Check check = each.check();
            FormattedLimitCheck numbers =
                    FormattedLimitCheck.of(check.measure(), check.actual(), check.baseline(), check.allowed());
            Table.Row row = table.row().add(Cell.text(each.test()));
            // the results of earlier releases have only the allowed value
            LimitSections.addValues(row, check.measure(), check.outcome(), numbers)
                    .numbers(check.limit()
                            .map(limit -> LimitFormatter.inWords(limit, check.baseline(), "run"))
                            .orElse(numbers.allowed()));
        }
        return table;
    }

    /**
     * Queries and waits lead, and otherwise the largest change. Instructions come second at the latest, and every
     * metric has a row before any has two.
     */
    static List<CheckRow> ranked(List<CheckRow> rows) {
        List<CheckRow> sorted = new ArrayList<>(rows);
        sorted.sort(Comparator.comparing((CheckRow row) -> !row.leads())
                .thenComparingInt(row -> Severity.rank(row.check().measure().id()))
                .thenComparing(CheckRow::check, LARGEST_CHANGE_FIRST));
        Set<MetricId> seen = new HashSet<>();
        List<CheckRow> ranked = new ArrayList<>();
        List<CheckRow> repeats = new ArrayList<>();
        for (CheckRow row : sorted) {
            if (seen.add(row.check().measure().id()) || row.leads()) {
                ranked.add(row);
            } else {
                repeats.add(row);
            }
        }
        ranked.addAll(repeats);
        int work =
                ranked.stream().map(row -> row.check().measure().id()).toList().indexOf(Metric.INSTRUCTIONS);
        if (work > 1) {
            ranked.add(1, ranked.remove(work));
        }
        return ranked;
    }

    /** The name that limits match, with the parameters if the method is overloaded. */
    Text name(Test test) {
        return name(test.name(), test.method().descriptor());
    }

    private Text name(String name, String descriptor) {
        List<Test> overloads = byName.getOrDefault(name, List.of());
        return overloads.stream()
                .map(Test::method)
                .filter(method -> overloads.size() > 1 && method.descriptor().equals(descriptor))
                .findFirst()
                .map(Cells::method)
                .orElse(Text.code(name));
    }

    private static String mean(Amount mean) {
        return mean.difference() % mean.messages() == 0
                ? Numbers.whole(mean.difference() / mean.messages())
                : Numbers.perMessage(mean);
    }

    static String change(Amount now, Amount before) {
        if (now.compareTo(before) == 0) {
            return "same";
        }
        return before.difference() == 0 ? Numbers.signed(now) : Numbers.change(now, before);
    }

    private static String range(RunCosts runs, MetricId metric) {
        long lowest = metric.of(runs.lowest());
        long highest = metric.of(runs.highest());
        return lowest == highest
                ? ""
                : ": " + Numbers.range(lowest, highest) + " " + metric.type().plural();
    }
}
