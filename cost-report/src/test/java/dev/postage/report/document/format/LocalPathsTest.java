package dev.postage.report.document.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LocalPathsTest {
    private static String comment(String text, String folder) {
        return LocalPaths.removeFrom(MarkdownEscaper.text(text), List.of(folder));
    }

    @Test
    void aPathKeepsOnlyItsLastName() {
        assertThat(comment("The log is /tmp/build-7.log", "/tmp/")).isEqualTo("The log is build-7.log");
        assertThat(comment("no file:///home/ann_b/shop/a.json (missing)", "/home/ann_b"))
                .isEqualTo("no file://a.json (missing)");
        assertThat(comment("C:\\Users\\ann\\shop\\Till.java:7 fails", "C:\\Users\\ann"))
                .isEqualTo("Till.java:7 fails");
    }

    @Test
    void requestsAndOtherPathsStay() {
        String text = "GET /app/orders reads /apple/a and src/app/b";

        assertThat(comment(text, "/app")).isEqualTo(text);
        assertThat(comment(text, "/")).isEqualTo(text);
    }
}
