package dev.postage.calibration.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The stored times. Rows are only appended, and a later row replaces an earlier one of the same workload and JDK. */
public record TimesFile(Path path) {
    private static final String HEADER = "workload\tjdk\ttime_ns\tmedian_ns\n";

    /** Adds a row, and creates the file if there is none. */
    public void append(Timing timing) throws IOException {
        if (Files.notExists(path)) {
            Files.createDirectories(path.toAbsolutePath().getParent());
            Files.writeString(path, HEADER);
        }
        String row = String.format(
                Locale.ROOT,
                "%s\t%d\t%.1f\t%.1f\n",
                timing.workload(),
                timing.jdk(),
                timing.timeNs(),
                timing.medianNs());
        Files.writeString(path, row, StandardOpenOption.APPEND);
    }

    /** Returns all rows, or none if there is no file. */
    public List<Timing> read() throws IOException {
        return Files.exists(path)
                ? Files.readAllLines(path).stream()
                        .skip(1)
                        .map(TimesFile::parse)
                        .toList()
                : List.of();
    }

    /** Returns the latest time of each workload on one JDK, in nanoseconds. */
    public Map<String, Double> timesNs(int jdk) throws IOException {
        return read().stream()
                .filter(timing -> timing.jdk() == jdk)
                .collect(Collectors.toMap(Timing::workload, Timing::timeNs, (earlier, later) -> later));
    }

    private static Timing parse(String row) {
        String[] cells = row.split("\t", -1);
        return new Timing(
                cells[0], Integer.parseInt(cells[1]), Double.parseDouble(cells[2]), Double.parseDouble(cells[3]));
    }
}
