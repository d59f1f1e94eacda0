package dev.postage.report.compare.methods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GeneratedFilesTest {
    private static final List<String> CHANGED =
            List.of("Order.java", "OrderMapper.java", "price_list.proto", "Id.java", "Invoice.md");

    @ParameterizedTest
    @CsvSource({
        "OrderMapperImpl.java, OrderMapperImpl.java (probably from OrderMapper.java)",
        "AutoValue_Order.java, AutoValue_Order.java (probably from Order.java)",
        "PriceListOuterClass.java, PriceListOuterClass.java (probably from price_list.proto)",
        "InvoiceId.java, InvoiceId.java"
    })
    void namesTheChangedSourceWithTheLongestMatchingName(String generated, String described) {
        assertThat(new GeneratedFiles(List.of(generated), CHANGED).note())
                .contains("Generated code has changed: " + described + ".");
    }

    @Test
    void hasNoNoteWithoutGeneratedFiles() {
        assertThat(new GeneratedFiles(List.of(), CHANGED).note()).isEmpty();
    }
}
