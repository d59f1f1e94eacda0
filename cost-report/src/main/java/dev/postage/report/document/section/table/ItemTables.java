package dev.postage.report.document.section.table;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.ItemCost;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MetricDetails;
import dev.postage.report.result.TestItem;
import dev.postage.report.verdict.ItemGrowth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tables of the named parts of metrics: SQL statements, retained types, kinds of locks and native methods.
 *
 * @param complete whether the tables have every item, and every statement in full
 */
public record ItemTables(boolean complete) {
    /** Tables of the first few items, with long statements shortened. */
    public static final ItemTables BRIEF = new ItemTables(false);

    private static final int MAX_ROWS = 5;
    private static final int MAX_STATEMENT_WIDTH = 85;
    private static final Pattern SELECTED_COLUMNS = Pattern.compile("(?is)^(select )\\S.*?( from )");

    /** By metric, the one that counts the same items. One table stands for both. */
    private static final Map<MetricType, Pair> PAIRS = Map.of(
            MetricType.RETAINED_BYTES, new Pair(MetricType.RETAINED_OBJECTS, "objects", "bytes"),
            MetricType.WAIT_MICROS, new Pair(MetricType.WAITS, "count", "ms"));

    private record Pair(MetricType count, String countHeading, String unit) {}

    /** A table for each of these metrics that has items. */
    public Content costs(List<ItemCost> items, List<MetricId> metrics) {
        Content content = new Content();
        for (MetricId metric :
                shown(metrics, items.stream().map(ItemCost::metric).toList())) {
            List<ItemCost> own =
                    items.stream().filter(item -> item.metric().equals(metric)).toList();
            content.labelled(title(metric) + ", per message:", costs(metric, own, items));
        }
        return content;
    }

    /** The items that grew in the metrics of the broken limits, or else the largest ones. */
    public Content explainBreach(Measured measured, Sides sides) {
        MetricDetails details = measured.metricDetails();
        List<MetricId> withoutGrowth = MetricFormatter.broken(measured).stream()
                .filter(metric -> !metric.type().isMeasured())
                .filter(metric -> details.grownItems().stream()
                        .noneMatch(item -> item.metric().equals(metric)))
                .toList();
        List<ItemGrowth> counted = details.grownItems().stream()
                .filter(item -> !item.metric().type().isMeasured())
                .toList();
        return changes(counted, "grew", measured.messages(), sides).add(costs(details.items(), withoutGrowth));
    }

    /** A table for each metric, with the old and the new value of its items. */
    public Content changes(List<ItemGrowth> items, String verb, long messages, Sides sides) {
        Content content = new Content();
        List<MetricId> metrics =
                items.stream().map(ItemGrowth::metric).distinct().toList();
        for (MetricId metric : shown(metrics, metrics)) {
            Table table = Table.light().listing(noun(metric));
            table.header()
                    .numbers(sides.before(), sides.now())
                    .text(table.noun().word());
            items.stream()
                    .filter(item -> item.metric().equals(metric))
                    .forEach(item -> addChange(table, item, messages));
            String unit = pair(metric).map(pair -> pair.unit() + " ").orElse("");
            content.labelled(title(metric) + " that " + verb + " most, " + unit + "per message:", table);
        }
        return content;
    }

    private static Optional<Pair> pair(MetricId metric) {
        return Optional.ofNullable(PAIRS.get(metric.type()));
    }

    private static List<MetricId> shown(List<MetricId> metrics, List<MetricId> withItems) {
        List<MetricId> shown = metrics.stream()
                .filter(withItems::contains)
                .sorted(MetricWords.ORDER)
                .toList();
        List<MetricType> covered = shown.stream()
                .flatMap(metric -> pair(metric).stream())
                .map(Pair::count)
                .toList();
        return shown.stream().filter(metric -> !covered.contains(metric.type())).toList();
    }

    private Content costs(MetricId metric, List<ItemCost> own, List<ItemCost> all) {
        Optional<Pair> pair = pair(metric);
        Table table = Table.light().listing(noun(metric));
        pair.ifPresentOrElse(
                both -> table.header().numbers(both.countHeading(), both.unit()),
                () -> table.header().numbers("count"));
        table.header().text(table.noun().word());
        // a likely N+1 is a finding, so none is cut off
        int findings = own.stream().map(ItemCost::likelyNPlusOne).toList().lastIndexOf(true) + 1;
        for (ItemCost item : own) {
            Table.Row row = table.row();
            pair.ifPresent(both -> row.numbers(valueOf(both.count(), item.item(), all)));
            row.numbers(brief(metric, item.steady())).add(name(metric, item.item(), item.likelyNPlusOne()));
        }
        return new Content().firstRows(table, complete ? own.size() : Math.max(MAX_ROWS, findings));
    }

    private static String valueOf(MetricType metric, String name, List<ItemCost> all) {
        return all.stream()
                .filter(item -> item.metric().type() == metric && item.item().equals(name))
                .findFirst()
                .map(item -> brief(item.metric(), item.steady()))
                .orElse("-");
    }

    private void addChange(Table table, ItemGrowth item, long messages) {
        Amount now = new Amount(item.now(), messages);
        boolean likelyNPlusOne = ItemCost.isLikelyNPlusOne(item.metric(), item.item(), now);
        table.row()
                .numbers(brief(item.metric(), new Amount(item.before(), messages)), brief(item.metric(), now))
                .add(name(item.metric(), item.item(), likelyNPlusOne));
    }

    public Cell name(TestItem item) {
        return name(item.metric(), item.item(), item.likelyNPlusOne());
    }

    private Cell name(MetricId metric, String item, boolean likelyNPlusOne) {
        if (metric.type() != MetricType.SQL_STATEMENTS) {
            return Cell.text(metric.type().isRetained() ? Cells.type(item) : Text.code(item));
        }
        Text statement = Text.code(complete ? item : shortened(item));
        return Cell.text(
                likelyNPlusOne ? Text.of("likely N+1: ").then(statement).in(Tone.WARNING) : statement);
    }

    /** The tables and conditions identify a query better than its columns, so those go first. */
    public static String shortened(String statement) {
        return PlainText.width(statement) <= MAX_STATEMENT_WIDTH
                ? statement
                : PlainText.shortened(SELECTED_COLUMNS.matcher(statement).replaceFirst("$1...$2"), MAX_STATEMENT_WIDTH);
    }

    private static String brief(MetricId metric, Amount amount) {
        return Numbers.brief(MetricWords.scaled(metric, amount));
    }

    private static String title(MetricId metric) {
        String name = switch (metric.type()) {
            case RETAINED_OBJECTS, RETAINED_BYTES -> "retained types";
            case WAIT_MICROS -> MetricType.WAITS.plural();
            default -> MetricWords.name(metric);
        };
        return PlainText.capitalized(name);
    }

    private static Noun noun(MetricId metric) {
        return switch (metric.type()) {
            case SQL_STATEMENTS -> Noun.Special.STATEMENT;
            case RETAINED_OBJECTS, RETAINED_BYTES -> new Noun.Plain("type");
            case LOCKS_SHARED, LOCKS_INSTRUCTIONS, LOCKS_READ -> new Noun.Plain("lock");
            case NATIVE_CALLS, UNCOMPILED_METHODS -> new Noun.Plain("method");
            default -> new Noun.Plain("kind");
        };
    }
}
