package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare} explains growth in code that an annotation processor has generated. */
@Tag("ci")
final class CompareGeneratedIT {
    private static final String MAPPER = """
            package app;
            @org.mapstruct.Mapper
            public interface PriceMapper {
                record Price(double total) {}
                record Label(String total) {}
                %s
                Label label(Price price);
            }
            """;

    @Test
    void givesItsLinesAdviceAndNamesItsSource(@TempDir Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.dependOn("org.mapstruct:mapstruct:1.6.3", "org.mapstruct:mapstruct-processor:1.6.3");
        shop.write("src/main/java/app/PriceMapper.java", MAPPER.formatted(""));
        shop.write("src/test/java/app/PriceTest.java", """
                package app;
                public class PriceTest {
                    @org.junit.Test public void labels() {
                        for (int i = 0; i < 5; i++) new PriceMapperImpl().label(new PriceMapper.Price(i));
                    }
                }
                """);
        shop.commit();
        shop.write(
                "src/main/java/app/PriceMapper.java",
                MAPPER.formatted("@org.mapstruct.Mapping(target = \"total\", numberFormat = \"0.00\")"));

        assertThat(shop.compareIn("").ends(3).out().replaceAll("\\s+", " "))
                .contains(
                        "Builds a NumberFormat for each call",
                        "This file is generated, so change its source.",
                        "PriceMapperImpl.java (probably from PriceMapper.java)");
    }
}
