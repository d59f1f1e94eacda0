package dev.postage.calibration.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.time.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFilesTest {
    @TempDir
    Path folder;

    @Test
    void pricesHaveTwoSignificantDigits() throws IOException {
        PricesFile file = new PricesFile(folder.resolve("prices.tsv"));

        file.write(new TreeMap<>(Map.of("cipher", 0.000_123_4, "object", 2.96, "thread-start", 51_700.0)));

        assertThat(Files.readAllLines(file.path())).endsWith("cipher\t0.00012", "object\t3", "thread-start\t52000");
        assertThat(file.read()).isEqualTo(Map.of("cipher", 0.000_12, "object", 3.0, "thread-start", 52_000.0));
    }

    @Test
    void aLaterTimeReplacesAnEarlierOneOfTheSameJdk() throws IOException {
        TimesFile file = new TimesFile(folder.resolve("times.tsv"));
        assertThat(file.timesNs(17)).isEmpty();

        file.append(new Timing("json", 17, 900, 950));
        file.append(new Timing("json", 17, 700.5, 710));
        file.append(new Timing("json", 25, 600, 610));

        assertThat(file.timesNs(17)).isEqualTo(Map.of("json", 700.5));
    }

    @Test
    void quantitiesAreReadBack() throws IOException {
        QuantitiesFile file = new QuantitiesFile(folder.resolve("counts.tsv"));
        List<Quantities> rows = List.of(new Quantities("json", 1_200.5, Map.of("branch", 80.125, "park", 0.0)));

        file.write(rows);

        assertThat(file.read()).isEqualTo(rows);
    }

    @Test
    void everyKindOfWorkHasAStartingPrice() throws IOException {
        assertThat(new PricesFile(Path.of("data", "starting-prices.tsv")).read())
                .containsOnlyKeys(Stream.of(Work.values()).map(Work::key).toList())
                .allSatisfy((key, priceNs) -> assertThat(priceNs).isPositive());
    }
}
