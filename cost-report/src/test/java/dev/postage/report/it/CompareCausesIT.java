package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare} says that growth comes from printing, or from exceptions that old code catches. */
@Tag("ci")
final class CompareCausesIT {
    private static final String PACKETS = """
            package packets;
            public class Packets {
                static int size(String text) {
                    try { return parse(text); } catch (RuntimeException e) { return 0; }
                }
                static int parse(String text) { return [[text.isEmpty() ? 0 : |]]Integer.parseInt(text); }
                static int twice(int size) {
                    [[|for (int i = 0; i < 90; i++) System.err.println("size " + size);]]
                    return 2 * size;
                }
                static int half(int size) {
                    [[|System.out.println("size " + size);]]
                    return size / 2;
                }
            }
            """;
    private static final String TEST = """
            package packets;
            public class PacketsTest {
                @org.junit.Test public void sizes() { for (int i = 0; i < 40; i++) Packets.size(i < 20 ? "" : "7"); }
                @org.junit.Test public void doubles() { Packets.twice(7); }
                @org.junit.Test public void halves() { Packets.half(7); }
            }
            """;

    static final Map<String, String> FILES =
            Map.of("src/main/java/packets/Packets.java", PACKETS, "src/test/java/packets/PacketsTest.java", TEST);

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        found = Regressions.compare(folder);
    }

    @Test
    void namesExceptionsThatOldCodeCatches() {
        assertThat(found.brokenBy("packets.PacketsTest.sizes")).isNotEmpty();
        assertThat(found.sentences()).contains("PacketsTest.sizes now causes 20 exceptions instead of 0");
    }

    @Test
    void namesPrintingEvenIfItBreaksNoLimit() {
        assertThat(found.brokenBy("packets.PacketsTest.halves")).isEmpty();
        assertThat(found.sentences()).contains("That line prints to System.err", "That line prints to System.out");
    }
}
