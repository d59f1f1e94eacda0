package dev.postage.report.runs.time;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;

/** What each kind of work costs on the reference machine, in nanoseconds of processor time. Immutable. */
public final class Prices {
    private static final Prices SHIPPED = parse(resource());

    private final Map<Work, Double> nanoseconds;

    /** @throws IllegalArgumentException if a kind of work has no price, or a negative one */
    public Prices(Map<Work, Double> nanoseconds) {
        for (Work work : Work.values()) {
            if (!(nanoseconds.getOrDefault(work, Double.NaN) >= 0)) {
                throw new IllegalArgumentException(work.key() + " needs a price of 0 or more");
            }
        }
        this.nanoseconds = new EnumMap<>(nanoseconds);
    }

    /** The table that comes with this release. */
    public static Prices shipped() {
        return SHIPPED;
    }

    /**
     * Reads a table in which each line holds a {@linkplain Work#key() key}, a tab and a price. Lines that begin with {@code #} are
     * comments.
     *
     * @throws IllegalArgumentException if a line is anything else, or a price is missing
     */
    public static Prices parse(String table) {
        Map<Work, Double> prices = new EnumMap<>(Work.class);
        table.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            int tab = line.indexOf('\t');
            Work work = Work.of(line.substring(0, Math.max(0, tab)))
                    .orElseThrow(() -> new IllegalArgumentException("'" + line + "' names no kind of work"));
            prices.put(work, Double.valueOf(line.substring(tab + 1)));
        });
        return new Prices(prices);
    }

    private static String resource() {
        try (InputStream in = Prices.class.getResourceAsStream("prices.tsv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The price of one unit, in nanoseconds. */
    public double of(Work work) {
        return nanoseconds.get(work);
    }

    /** The price of these quantities together, in nanoseconds. */
    public double of(Map<Work, ? extends Number> quantities) {
        double sum = 0;
        // in the order of the enum, so that rounding errors do not depend on the map
        for (Map.Entry<Work, Double> price : nanoseconds.entrySet()) {
            Number quantity = quantities.get(price.getKey());
            sum += quantity == null ? 0 : quantity.doubleValue() * price.getValue();
        }
        return sum;
    }
}
