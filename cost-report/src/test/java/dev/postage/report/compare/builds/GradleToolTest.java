package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Cleanup;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GradleToolTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test --configuration-cache",
                "-Dorg.gradle.configuration-cache=true test",
                "test --system-prop org.gradle.configuration-cache=true",
                "-D org.gradle.configuration-cache=true -- test --tests Cart"
            })
    void hasTheLastWordOnTheConfigurationCache(String arguments, @TempDir Path root) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            List<String> words = new GradleTool(root, cleanup)
                    .withPostage(List.of(arguments.split(" ", -1)), new BuildExchange(root));

            List<String> ofGradle = words.stream()
                    .takeWhile(word -> !word.equals("--"))
                    .filter(word -> word.matches(".*(--|gradle\\.)configuration-cache.*"))
                    .toList();
            assertThat(ofGradle)
                    .doesNotContain("--configuration-cache")
                    .last()
                    .isEqualTo("-Dorg.gradle.configuration-cache=false");
        }
    }
}
