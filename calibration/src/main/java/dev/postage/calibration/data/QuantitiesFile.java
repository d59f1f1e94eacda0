package dev.postage.calibration.data;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored counts of one JDK: a row for each workload and a column for each kind of work. */
public record QuantitiesFile(Path path) {
    private static final int FIRST_WORK_COLUMN = 2;

    /** Replaces the file. There must be at least one row, and all rows must have the same kinds of work. */
    public void write(List<Quantities> rows) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("workload\tinstructions\t"
                + String.join("\t", rows.get(0).work().keySet()));
        for (Quantities row : rows) {
            lines.add(Stream.concat(Stream.of(row.instructions()), row.work().values().stream())
                    .map(value -> BigDecimal.valueOf(value)
                            .setScale(3, RoundingMode.HALF_EVEN)
                            .stripTrailingZeros()
                            .toPlainString())
                    .collect(Collectors.joining("\t", row.workload() + "\t", "")));
        }
        Files.createDirectories(path.toAbsolutePath().getParent());
        Files.write(path, lines);
    }

    /** Returns the rows in the order of the file. */
    public List<Quantities> read() throws IOException {
        List<String[]> lines = Files.readAllLines(path).stream()
                .map(line -> line.split("\t", -1))
                .toList();
        return lines.stream().skip(1).map(cells -> parse(lines.get(0), cells)).toList();
    }

    private static Quantities parse(String[] header, String[] cells) {
        Map<String, Double> work = new LinkedHashMap<>();
        for (int column = FIRST_WORK_COLUMN; column < header.length; column++) {
            work.put(header[column], Double.valueOf(cells[column]));
        }
        return new Quantities(cells[0], Double.parseDouble(cells[1]), work);
    }
}
