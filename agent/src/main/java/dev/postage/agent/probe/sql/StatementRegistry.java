package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageHotSlots;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSql;
import dev.postage.agent.counts.SqlKind;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Assigns class numbers to the texts of SQL statements, so that they can be counted as items. Thread-safe. */
public final class StatementRegistry {
    /** How many different texts get an item of their own. */
    static final int MOST_TEXTS = 2_000;

    private static final String OTHERS = "(other statements)";
    private static final String UNKNOWN = "(unknown statements)";
    private static final String EMPTY = "(empty statement)";

    private final SiteRegistry registry;
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();

    /**
     * Texts that need no normalising, as most of a service's prepared statements, by their length. Hashing a program's string would
     * save the program that work.
     */
    private final Known[] recent = new Known[256];

    private record Known(String text, int number) {}

    /** Must be called before the program starts, because it initialises the classes that it needs. */
    public StatementRegistry(SiteRegistry registry) {
        this.registry = registry;
        var unused = new Known(SqlNormalizer.normalize("select 1"), 0);
        var unusedKind = SqlKind.QUERY;
    }

    /**
     * Returns the number for a statement. Statements that differ only in their literals share one.
     *
     * @param sql null if the text is unknown
     */
    public int number(String sql) {
        Known last = sql == null ? null : recent[sql.length() % recent.length];
        if (last != null && last.text.equals(sql)) {
            return last.number;
        }
        String text = sql == null ? UNKNOWN : SqlNormalizer.normalize(sql);
        String item = text.isEmpty() ? EMPTY : text;
        Integer known = numbers.get(item);
        int number = known == null ? register(item) : known;
        if (PostageHotSlots.on && text.equals(sql)) {
            recent[sql.length() % recent.length] = new Known(text, number);
        }
        return number;
    }

    private synchronized int register(String text) {
        boolean listed = numbers.size() < MOST_TEXTS || numbers.containsKey(text);
        String item = listed ? text : OTHERS;
        // the others share an item, but a call path must still distinguish a query from a write
        SqlKind kind = listed ? SqlKind.UNKNOWN : SqlKind.of(text);
        String name =
                kind == SqlKind.QUERY ? SqlKind.OTHER_QUERIES : kind == SqlKind.WRITE ? SqlKind.OTHER_WRITES : item;
        Integer known = numbers.get(name);
        if (known == null) {
            ClassSites sites = new ClassSites(
                    name,
                    2,
                    List.of(),
                    List.of(),
                    List.of(
                            new MetricSite(MetricSite.ANY_METHOD, BuiltInMetric.SQL_STATEMENTS.number(), 0, item),
                            new MetricSite(
                                    MetricSite.ANY_METHOD,
                                    BuiltInMetric.SQL_MICROS.number(),
                                    PostageSql.MICROS_SLOT,
                                    item)));
            known = registry.add(sites, Optional.empty());
            PostagePages.reserve(known, sites.slots());
            numbers.put(name, known);
        }
        return known;
    }
}
