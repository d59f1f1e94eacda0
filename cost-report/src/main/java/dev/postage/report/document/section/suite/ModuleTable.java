package dev.postage.report.document.section.suite;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.verdict.ExitCode;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Each module's tests at two commits, ordered by failures, then notices, then the size of the change. */
public final class ModuleTable {
    private final List<Row> modules;

    /** The instructions of the tests that ran at both commits, as often as they ran now and without one-time work. */
    private record Row(TestSuite suite, long before, long now) {}

    public ModuleTable(List<TestSuite> suites) {
        modules = suites.stream()
                .map(ModuleTable::row)
                .sorted(Comparator.comparing((Row row) -> row.suite().outcome() == ExitCode.WITHIN_LIMITS)
                        .thenComparing(row -> row.suite().notices().isEmpty())
                        .thenComparingLong(row -> -Math.abs(row.now() - row.before()))
                        .thenComparingLong(row -> -row.now()))
                .toList();
    }

    private static Row row(TestSuite suite) {
        Row sum = new Row(suite, 0, 0);
        for (TestSuite.Test test : suite.tests()) {
            // a nested request is already part of its test, and a handler of its row
            if (test.request()
                    .filter(row -> row.nested() || HandlerRow.is(test.name()))
                    .isEmpty()) {
                sum = plus(sum, test, Optional.of(test.first()), TestSuite.Recorded::first);
                sum = plus(sum, test, test.later(), TestSuite.Recorded::later);
            }
        }
        return sum;
    }

    private static Row plus(
            Row sum,
            TestSuite.Test test,
            Optional<RunCosts> costs,
            Function<TestSuite.Recorded, Optional<Amounts>> phase) {
        if (costs.isEmpty() || test.baseline().flatMap(phase).isEmpty()) {
            return sum;
        }
        long runs = costs.get().runs();
        long before = total(test.baseline().flatMap(phase), runs)
                - total(test.baselineOneTime().flatMap(phase), runs);
        long now = costs.get().total().instructions() - total(test.oneTime().flatMap(phase), runs);
        return new Row(sum.suite(), sum.before() + before, sum.now() + now);
    }

    private static long total(Optional<Amounts> mean, long runs) {
        return mean.map(Amounts::instructions)
                .map(each -> BigInteger.valueOf(each.difference())
                        .multiply(BigInteger.valueOf(runs))
                        .divide(BigInteger.valueOf(each.messages()))
                        .longValue())
                .orElse(0L);
    }

    /** A table of at most so many rows, the last of which adds up the remaining modules. */
    public Content rows(int most) {
        Table table = Table.ruled();
        table.header()
                .text("module")
                .numbers("tests", "instructions before", "now", "change")
                .text("verdict");
        int single = modules.size() <= most ? modules.size() : most - 1;
        modules.subList(0, single)
                .forEach(row -> add(table, Cell.code(row.suite().label().orElse("")), List.of(row)));
        if (single < modules.size()) {
            add(
                    table,
                    Cell.text((modules.size() - single) + " other modules"),
                    modules.subList(single, modules.size()));
        }
        return new Content().add(table);
    }

    private static void add(Table table, Cell name, List<Row> rows) {
        List<TestSuite> suites = rows.stream().map(Row::suite).toList();
        long before = rows.stream().mapToLong(Row::before).sum();
        long now = rows.stream().mapToLong(Row::now).sum();
        Table.Row row = table.row()
                .add(name)
                .numbers(Numbers.whole(
                        suites.stream().mapToLong(suite -> suite.tests().size()).sum()));
        if (before == 0 && now == 0) {
            row.numbers("-", "-", "-");
        } else {
            row.numbers(
                    Numbers.whole(before),
                    Numbers.whole(now),
                    SuiteTables.change(new Amount(now, 1), new Amount(before, 1)));
        }
        row.text(SuiteSummary.verdict(suites));
    }
}
