package dev.postage.agent.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.boot.PostageExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningTestsTest {
    private final PostageExecution first = new PostageExecution(null, null);
    private final PostageExecution second = new PostageExecution(null, null);

    @TempDir
    private Path folder;

    @Test
    void namesTheTestThatHasRunLongest() throws IOException {
        RunningTests tests = new RunningTests(folder.resolve("running"));

        tests.begins(first, "shop.TillTest.addsUp");
        tests.begins(second, "shop.CartTest.fills");
        tests.ends(new PostageExecution(null, null));
        assertThat(shown()).isEqualTo("shop.TillTest.addsUp");

        tests.ends(first);
        assertThat(shown()).isEqualTo("shop.CartTest.fills");

        tests.ends(second);
        assertThat(shown()).isEmpty();
    }

    @Test
    void aFileThatCannotBeWrittenDisturbsNoTest() {
        RunningTests tests = new RunningTests(folder.resolve("gone/running"));

        tests.begins(first, "shop.TillTest.addsUp");
        tests.ends(first);

        assertThat(folder).isEmptyDirectory();
    }

    private String shown() throws IOException {
        return Files.readAllLines(folder.resolve("running")).get(0);
    }
}
