package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage flame --metric} draws any metric that has a place in the code, and refuses to draw nothing. */
final class FlameMetricTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void saveTrees() throws IOException {
        save("before.tree", "");
        save("after.tree", " socket.writes=430");
    }

    @Test
    void drawsAMetricThatOnlyOneSideHas() throws IOException {
        assertThat(diff(0, "socket.writes"))
                .contains("Grew most, by +43.0 socket writes per message: shop.Till.send()");
        assertThat(Files.readString(folder.resolve("x.collapsed"))).contains("shop.Till.send() 0 430");
    }

    @Test
    void saysWhyThereIsNothingToDraw() {
        assertThat(diff(1, "file.syncs")).contains("nothing to draw: file.syncs is 0 on every call path of till");
        assertThat(diff(1, "locks")).contains("before.tree was saved without locks");
        assertThat(diff(2, "retained.bytes")).contains("retained memory belongs to no call path");
        assertThat(folder.resolve("x.collapsed")).doesNotExist();
    }

    private String diff(int exitCode, String metric) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(
                        "flame", "--diff", "before.tree", "after.tree", "--metric", metric, "-o", "x.collapsed"))
                .as(console::err)
                .isEqualTo(exitCode);
        return console.err();
    }

    private void save(String file, String writes) throws IOException {
        Files.writeString(folder.resolve(file), """
                call-tree-version 3
                columns instructions blocks bytes
                scenario till
                messages 10
                unit instructions
                jdk JDK 17
                metrics file.syncs socket.writes
                0 50 0 0 shop.Till send ()V%s
                end 1
                """.formatted(writes));
    }
}
