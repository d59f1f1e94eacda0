package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare} explains growth in code that an annotation processor has generated. */
@Tag("ci")
final class CompareGeneratedIT {
    private static final String MAPPER = """
            package prices;
            @org.mapstruct.Mapper
            public interface PriceMapper {
                record Price(double total) {}
                record Label(String total) {}
                [[|@org.mapstruct.Mapping(target = "total", numberFormat = "0.00")]]
                Label label(Price price);
            }
            """;

    private static final String TEST = """
            package prices;
            public class PriceTest {
                @org.junit.Test public void labels() {
                    for (int i = 0; i < 5; i++) new PriceMapperImpl().label(new PriceMapper.Price(i));
                }
            }
            """;

    static final Map<String, String> FILES =
            Map.of("src/main/java/prices/PriceMapper.java", MAPPER, "src/test/java/prices/PriceTest.java", TEST);

    @Test
    void givesItsLinesAdviceAndNamesItsSource(@TempDir Path folder) throws Exception {
        ComparisonResult found = Regressions.compare(folder);

        assertThat(found.details()).containsPattern("PriceMapperImpl.label.* FAIL\n");
        assertThat(found.sentences())
                .contains(
                        "Builds a NumberFormat for each call",
                        "This file is generated, so change its source.",
                        "PriceMapperImpl.java (probably from PriceMapper.java)");
    }
}
