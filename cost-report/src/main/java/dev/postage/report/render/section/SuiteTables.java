package dev.postage.report.render.section;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.RunCosts;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.TestSuite.Test;
import dev.postage.report.render.layout.Cell;
import dev.postage.report.render.layout.Table;
import dev.postage.report.render.layout.Text;
import dev.postage.report.render.text.FormattedLimitCheck;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.verdict.LimitCheck;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tables of a suite of tests and listeners. */
final class SuiteTables {
    private static final String NAME = "test or listener";

    private final TestSuite suite;
    private final Map<String, List<Test>> byName;
    private final Optional<String> comparedWith;

    SuiteTables(TestSuite suite) {
        this.suite = suite;
        this.byName = suite.tests().stream().collect(Collectors.groupingBy(Test::name));
        this.comparedWith = suite.baseline()
                .map(TestSuite.Comparison::name)
                .filter(name ->
                        suite.tests().stream().anyMatch(test -> test.baseline().isPresent()));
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
                + test.later().map(later -> metric.of(later.highest())).orElse(0L);
    }

    /** A row for the first runs and one for the later runs of each test. Changes and ranges are those of the first metric. */
    Table costs(List<Test> tests, List<MetricId> metrics) {
        Table table = Table.light();
        table.header().numbers(metrics, MetricId::displayName);
        comparedWith.ifPresent(baseline -> table.header().numbers("since " + baseline));
        table.header().numbers("runs").text(NAME);
        for (Test test : tests) {
            Text name = name(test.name(), test.method().descriptor());
            String firstRuns = test.first().runs() == 1 ? ", first run" : ", first runs";
            addRuns(table.row(), metrics, test.first(), test.baseline().flatMap(TestSuite.Recorded::first))
                    .add(Cell.text(test.later().isEmpty() ? name : name.then(firstRuns)));
            test.later()
                    .ifPresent(later -> addRuns(
                                    table.row(), metrics, later, test.baseline().flatMap(TestSuite.Recorded::later))
                            .add(Cell.text(name.then(", later runs" + range(later, metrics.get(0))))));
        }
        return table;
    }

    private Table.Row addRuns(Table.Row row, List<MetricId> metrics, RunCosts runs, Optional<Amounts> before) {
        row.numbers(metrics, metric -> mean(runs.mean(metric)));
        if (comparedWith.isPresent()) {
            MetricId metric = metrics.get(0);
            row.numbers(before.filter(known -> known.has(metric))
                    .map(known -> change(runs.mean(metric), known.of(metric)))
                    .orElse(before.isPresent() ? "-" : "new"));
        }
        return row.numbers(Numbers.whole(runs.runs()));
    }

    /** A row for each broken limit. */
    Table brokenLimits() {
        Table table = Table.light();
        LimitSections.addHeadings(table.header()).text(NAME);
        for (TestSuite.Check check : suite.limits(LimitCheck.Outcome.BROKEN)) {
            FormattedLimitCheck numbers =
                    FormattedLimitCheck.of(check.measure(), check.actual(), check.baseline(), check.allowed());
            LimitSections.addCheck(table.row(), check.measure(), check.outcome(), numbers, check.limit())
                    .add(Cell.text(name(check.name(), check.descriptor())));
        }
        return table;
    }

    /** The name that limits match, with the parameters if the method is overloaded. */
    Text name(String name, String descriptor) {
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

    private static String change(Amount now, Amount before) {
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
