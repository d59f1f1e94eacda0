package dev.postage.report.watch.output;

import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.runs.Counts;
import dev.postage.report.watch.costs.ServiceLoad;
import dev.postage.report.watch.costs.ServiceTotals;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One line of the live table.
 *
 * @param cells the text of each column that applies to it
 * @param values the numbers by which it is sorted
 * @param inflated the columns that are marked with {@link #WARM_UP}
 */
record TopRow(String name, Map<Column, String> cells, Map<TopOrder, BigDecimal> values, Set<Column> inflated) {
    /** Precedes a number that first requests or one-time work may have inflated. */
    static final String WARM_UP = "*";

    private static final List<String> PREFIXES = List.of("", "k", "M", "G", "T", "P", "E");

    enum Column {
        LOAD("load", ""),
        RATE("req/s", ""),
        COUNT("count", ""),
        FAILED("failed", ""),
        INSTRUCTIONS("instr", ""),
        MAX_INSTRUCTIONS("max", ""),
        BYTES("bytes", ""),
        MAX_BYTES("max", ""),
        SQL("SQL", "sql.statements"),
        HTTP("HTTP", "http.calls");

        final String heading;
        /** The label of the extra metric that it shows, if any. */
        final String metric;

        Column(String heading, String metric) {
            this.heading = heading;
            this.metric = metric;
        }
    }

    private TopRow(String name) {
        this(
                PlainText.printable(name),
                new EnumMap<>(Column.class),
                new EnumMap<>(TopOrder.class),
                EnumSet.noneOf(Column.class));
    }

    static TopRow ofRequests(String name, ServiceTotals.Row totals, ServiceLoad load) {
        TopRow row = new TopRow(totals.nested() ? name + " (nested)" : name);
        row.put(Column.RATE, TopOrder.RATE, ratio(load.requests().getOrDefault(name, 0L), ServiceLoad.SECONDS));
        row.put(Column.COUNT, TopOrder.COUNT, BigDecimal.valueOf(totals.all().count()));
        row.put(Column.FAILED, TopOrder.FAILED, BigDecimal.valueOf(totals.failed()));
        if (totals.counted()) {
            row.putLoad(load.instructions().getOrDefault(name, 0L), load);
            row.putCosts(totals);
        }
        return row;
    }

    static TopRow ofBackground(String name, ServiceLoad load) {
        TopRow row = new TopRow(name);
        Counts rate = load.background().getOrDefault(name, Counts.ZERO);
        row.putLoad(rate.instructions(), load);
        row.putMeans(rate, ServiceLoad.SECONDS);
        return row;
    }

    BigDecimal value(TopOrder order) {
        return values.getOrDefault(order, BigDecimal.ZERO);
    }

    String cell(Column column) {
        return (inflated.contains(column) ? WARM_UP : "") + cells.getOrDefault(column, "");
    }

    private void putLoad(long instructions, ServiceLoad load) {
        BigDecimal percent =
                ratio(instructions, Math.max(1, load.allInstructions())).movePointRight(2);
        values.put(TopOrder.LOAD, percent);
        cells.put(Column.LOAD, Numbers.fixed(percent, 0) + "%");
    }

    private void putCosts(ServiceTotals.Row totals) {
        ServiceTotals.Runs runs = totals.typical();
        // SQL statements and HTTP calls count in full
        putMeans(runs.total().minus(runs.oneTime().filter(_ -> false)), runs.count());
        if (totals.later().count() == 0) {
            inflated.addAll(List.of(Column.INSTRUCTIONS, Column.BYTES));
        } else {
            runs.highest().ifPresent(highest -> {
                putMaximum(
                        Column.MAX_INSTRUCTIONS,
                        highest.instructions(),
                        runs.oneTime().instructions());
                putMaximum(Column.MAX_BYTES, highest.bytes(), runs.oneTime().bytes());
            });
        }
    }

    /**
     * Fills the cell of a maximum. The agent does not say which request did the one-time work, so any that could make
     * up a tenth is marked.
     */
    private void putMaximum(Column column, long highest, long oneTime) {
        cells.put(column, compact(BigDecimal.valueOf(highest)));
        if (oneTime > highest / 10) {
            inflated.add(column);
        }
    }

    private void putMeans(Counts total, long divisor) {
        put(Column.INSTRUCTIONS, TopOrder.INSTRUCTIONS, ratio(total.instructions(), divisor));
        put(Column.BYTES, TopOrder.BYTES, ratio(total.bytes(), divisor));
        put(Column.SQL, TopOrder.SQL, ratio(total.extra(Column.SQL.metric), divisor));
        put(Column.HTTP, TopOrder.HTTP, ratio(total.extra(Column.HTTP.metric), divisor));
    }

    private void put(Column column, TopOrder order, BigDecimal value) {
        values.put(order, value);
        cells.put(column, compact(value));
    }

    private static BigDecimal ratio(long total, long divisor) {
        return BigDecimal.valueOf(total).divide(BigDecimal.valueOf(Math.max(1, divisor)), MathContext.DECIMAL64);
    }

    /** At most five characters: {@code 3}, {@code 3.0} for nearly 3, {@code 1,234}, {@code 12.3k}. */
    static String compact(BigDecimal value) {
        BigDecimal rounded = value.round(new MathContext(3));
        int digits = rounded.precision() - rounded.scale();
        if (digits > 4) {
            int thousands = (digits - 1) / 3;
            return rounded.movePointLeft(3 * thousands).toPlainString() + PREFIXES.get(thousands);
        }
        return value.signum() > 0 && digits < -1 ? "<0.01" : Numbers.brief(value);
    }
}
