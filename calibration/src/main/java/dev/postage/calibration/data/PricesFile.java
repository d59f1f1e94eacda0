package dev.postage.calibration.data;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table of prices: on each line a key, a tab and nanoseconds per unit. A line that starts with {@code #} is a comment. */
public record PricesFile(Path path) {
    /** The fit is not accurate enough for more. */
    private static final MathContext SIGNIFICANT_DIGITS = new MathContext(2);

    private static final String HEADER =
            "# Nanoseconds of processor time per unit of work. Written by calibration/fit.";

    /** Returns the prices in the order of the file. Further columns are ignored. */
    public Map<String, Double> read() throws IOException {
        Map<String, Double> pricesNs = new LinkedHashMap<>();
        for (String line : Files.readAllLines(path)) {
            if (!line.startsWith("#")) {
                String[] cells = line.split("\t", -1);
                pricesNs.put(cells[0], Double.valueOf(cells[1]));
            }
        }
        return pricesNs;
    }

    /** Replaces the file, and rounds each price to two significant digits. */
    public void write(Map<String, Double> pricesNs) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        pricesNs.forEach((key, priceNs) -> lines.add(key + "\t" + format(priceNs)));
        Files.write(path, lines);
    }

    /** Formats a price as the file does. */
    public static String format(double priceNs) {
        return BigDecimal.valueOf(priceNs)
                .round(SIGNIFICANT_DIGITS)
                .stripTrailingZeros()
                .toPlainString();
    }
}
