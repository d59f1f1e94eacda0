package dev.postage.calibration.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.Quantities;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

class ResultsPageTest {
    private static final String PAGE = """
            Before.
            <!-- generated: accuracy -->
            an old table
            <!-- end -->
            <!-- generated: misses -->
            <!-- end -->
            The causes.
            """;

    /** The times are 16, 1.25 and 0.4 times the estimates, which makes the scale factor 2. */
    private static final List<JdkResult> RESULTS = List.of(JdkResult.of(
            17,
            List.of(observation("slow", 100, 1_600), observation("even", 40, 50), observation("quick", 4e6, 1.6e6)),
            Map.of("branch", 1.0)));

    @Test
    void judgesAfterOneScaleFactor() {
        assertThat(ResultsPage.update(PAGE, RESULTS))
                .contains(
                        "| 17 | estimated time | 1 of 3 (33 %) | 5.00× | 8.0× | 2.00 |",
                        "| 17 | instructions | 1 of 3 (33 %) | 5.00× | 8.0× | 0.200 ns |",
                        "| 17 | `slow` | 1.6 µs | 200 ns | 8.0× too low |\n| 17 | `quick` | 1.6 ms | 8 ms | 5.0× too high |",
                        "| 17 | `even` | 50 ns | 80 ns | 1.6× too high |");
    }

    @Test
    void replacesOnlyTheGeneratedParts() {
        String updated = ResultsPage.update(PAGE, RESULTS);

        assertThat(updated).startsWith("Before.\n").contains("\nThe causes.\n").doesNotContain("an old table");
        assertThat(ResultsPage.update(updated, RESULTS)).isEqualTo(updated);
    }

    @Test
    void namesAMissingMarker() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ResultsPage.update("Text.", RESULTS))
                .withMessageContaining("<!-- generated: accuracy -->");
    }

    @Test
    void plotsEachWorkloadForBothPredictors() throws Exception {
        byte[] svg = ScatterPlots.draw(RESULTS).getBytes(UTF_8);

        Document picture =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new ByteArrayInputStream(svg));

        assertThat(picture.getElementsByTagName("circle").getLength()).isEqualTo(6);
    }

    private static Observation observation(String name, double branches, double measuredNs) {
        return new Observation(new Quantities(name, 10 * branches, Map.of("branch", branches)), measuredNs);
    }
}
