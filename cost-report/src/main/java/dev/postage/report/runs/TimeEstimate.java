package dev.postage.report.runs;

import dev.postage.report.runs.time.InstructionWork;
import dev.postage.report.runs.time.Prices;
import dev.postage.report.runs.time.Work;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns counted work into the metric {@code time}.
 *
 * <p>The counts of runs hold work as items of {@code work}, in 64ths, so that adding and subtracting them is exact. Pricing
 * rounds, so it comes last: it replaces those items with {@code time} in nanoseconds, whose own items are the quantities.
 */
public final class TimeEstimate {
    /** The label of the metric. */
    public static final String LABEL = "time";

    /** The label of the items that have not been priced yet. */
    static final String WORK = "work";

    /** The prefix of the items that name a native method without a price. */
    static final String UNPRICED = "unpriced ";

    private static final String WORK_ITEM = WORK + '[';
    private static final Map<Work, String> WORK_KEYS = keys(WORK);
    private static final Map<Work, String> TIME_KEYS = keys(LABEL);

    private static final String PRICES_ID = digest(_ -> true);

    private TimeEstimate() {}

    private static Map<Work, String> keys(String label) {
        Map<Work, String> keys = new EnumMap<>(Work.class);
        for (Work work : Work.values()) {
            keys.put(work, Items.key(label, work.key()));
        }
        return keys;
    }

    /** Counts that hold nothing but this unpriced work, which is given in 64ths. */
    static Counts unpriced(Map<Work, Long> work) {
        SortedMap<String, Long> items = new TreeMap<>();
        work.forEach((kind, parts) -> items.put(WORK_KEYS.get(kind), parts));
        return new Counts(0, 0, 0, items);
    }

    /** The counts of a run, or a difference of such, with their work replaced by the estimate and its items. */
    public static Counts priced(Counts counts) {
        SortedMap<String, Long> items = new TreeMap<>();
        Items.of(counts, WORK).forEach((item, parts) -> {
            if (item.startsWith(UNPRICED) && parts > 0) {
                items.put(Items.key(LABEL, item), whole(parts));
            }
        });
        work(counts).forEach((work, parts) -> items.put(TIME_KEYS.get(work), whole(Math.max(0, parts))));
        return repriced(withoutWork(counts).plus(new Counts(0, 0, 0, items)));
    }

    /** Like {@link #priced}, for a method or call path: without items, and negative if the counts are. */
    static Counts pricedWithoutItems(Counts counts) {
        return withoutWork(counts).plus(time(Math.round(Prices.shipped().of(work(counts)) / InstructionWork.WHOLE)));
    }

    /** The counts with an estimate that is computed afresh from its items, by the prices of this release. */
    public static Counts repriced(Counts counts) {
        return counts.filter(key -> !key.equals(LABEL))
                .plus(time(Math.round(Prices.shipped().of(quantities(counts)))));
    }

    private static Counts time(long nanoseconds) {
        return Counts.of(LABEL, nanoseconds);
    }

    /** The counts without the work that has not been priced. */
    public static Counts withoutWork(Counts counts) {
        return counts.filter(key -> !key.startsWith(WORK_ITEM));
    }

    /** The quantity of each kind of work in the time estimate of priced counts, without zeros. */
    public static Map<Work, Long> quantities(Counts priced) {
        Map<Work, Long> quantities = new EnumMap<>(Work.class);
        TIME_KEYS.forEach((work, key) -> quantities.put(work, priced.extra(key)));
        quantities.values().removeIf(quantity -> quantity == 0);
        return quantities;
    }

    /** Priced counts that hold nothing but these quantities and their estimate. */
    public static Counts of(Map<Work, Long> quantities) {
        SortedMap<String, Long> items = new TreeMap<>();
        quantities.forEach((work, quantity) -> items.put(TIME_KEYS.get(work), quantity));
        return repriced(new Counts(0, 0, 0, items));
    }

    /** Priced counts without the estimate and its items. */
    public static Counts removedFrom(Counts priced) {
        return priced.filter(key -> !Items.metricOf(key).equals(LABEL));
    }

    /** A digest of this release's prices. Files keep it with any estimate that cannot be computed again from quantities. */
    public static String pricesId() {
        return PRICES_ID;
    }

    /** Whether stored times that were priced by the table with this digest can be compared with today's. */
    public static boolean hasSamePrices(String pricesId) {
        // a table that only lacks the price of a virtual thread agrees on everything else
        return pricesId.equals(PRICES_ID) || pricesId.equals(digest(work -> work != Work.VIRTUAL_THREAD_START));
    }

    private static String digest(Predicate<Work> included) {
        return "%08x"
                .formatted(Stream.of(Work.values())
                        .filter(included)
                        .map(work -> work.key() + "="
                                + Double.doubleToLongBits(Prices.shipped().of(work)))
                        .toList()
                        .hashCode());
    }

    /** The native methods whose own work is missing from the estimate in priced counts, with their calls. */
    public static SortedMap<String, Long> unpricedCalls(Counts priced) {
        SortedMap<String, Long> calls = new TreeMap<>();
        Items.of(priced, LABEL).forEach((item, count) -> {
            if (item.startsWith(UNPRICED)) {
                calls.put(item.substring(UNPRICED.length()), count);
            }
        });
        return calls;
    }

    /** The unpriced work in the counts, in 64ths. */
    private static Map<Work, Long> work(Counts counts) {
        Map<Work, Long> quantities = new EnumMap<>(Work.class);
        WORK_KEYS.forEach((work, key) -> {
            long parts = counts.extra(key);
            for (String metric : work.metrics()) {
                parts = Math.addExact(parts, Math.multiplyExact(counts.value(metric), InstructionWork.WHOLE));
            }
            if (work == Work.THREAD_START) {
                // the metric counts both kinds of thread
                parts -= counts.extra(WORK_KEYS.get(Work.VIRTUAL_THREAD_START));
            }
            if (parts != 0) {
                quantities.put(work, parts);
            }
        });
        return quantities;
    }

    private static long whole(long parts) {
        return (parts + InstructionWork.WHOLE / 2) / InstructionWork.WHOLE;
    }
}
