package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceLengthsTest {
    @Test
    void namesOnlyTheSourcesWhoseLinesHaveMoved(@TempDir Path checkout) throws IOException {
        for (String name : List.of("Sku.java", "Version.java", "Gone.java", "notes.txt")) {
            Files.writeString(checkout.resolve(name), "one\n");
        }
        SourceLengths before = SourceLengths.in(checkout);

        for (String name : List.of("Sku.java", "Generated.java", "notes.txt")) {
            Files.writeString(checkout.resolve(name), "// licence\none\n");
        }
        Files.writeString(checkout.resolve("Version.java"), "two\r\n");
        Files.delete(checkout.resolve("Gone.java"));

        assertThat(before.changed()).containsExactly("Sku.java");
    }
}
