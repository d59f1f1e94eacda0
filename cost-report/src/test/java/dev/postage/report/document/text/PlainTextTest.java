package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PlainTextTest {
    @Test
    void wideCharactersTakeTwoColumnsAndCombiningOnesNone() {
        assertThat(PlainText.width("raw")).isEqualTo(3);
        assertThat(PlainText.width("\u65e5\u672c")).isEqualTo(4);
        assertThat(PlainText.width("e\u0301")).isEqualTo(1);
    }

    @Test
    void longTextLosesItsMiddle() {
        assertThat(PlainText.shortened("abcdefghijkl", 12)).isEqualTo("abcdefghijkl");
        assertThat(PlainText.shortened("abcde fg hijk", 12)).isEqualTo("abcde...hijk");
        assertThat(PlainText.width(PlainText.shortened("\u65e5\u672c".repeat(9), 12)))
                .isLessThanOrEqualTo(12);
    }

    @Test
    void aTextLosesWholeWordsAndNumbers() {
        assertThat(PlainText.shortened("OPTIONS /customers/{id}/orders/{order}", 20))
                .isEqualTo("OPTIONS /.../{order}");
        assertThat(PlainText.shortened("it has fallen by -1,234,567.8", 24)).isEqualTo("it has fallen by ...");
    }

    @Test
    void replacesControlCharacters() {
        assertThat(PlainText.printable("a\u001b[31mb\nc\u0000d\u202ee\u2028f")).isEqualTo("a?[31mb?c?d?e?f");
        assertThat(PlainText.printable("\ud800x")).isEqualTo("?x");
    }
}
