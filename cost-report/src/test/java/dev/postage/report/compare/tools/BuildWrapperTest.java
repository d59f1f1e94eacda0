package dev.postage.report.compare.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BuildWrapperTest {
    @ParameterizedTest
    @ValueSource(strings = {".git", "settings.gradle"})
    void searchesUpToTheTopOfTheRepositoryOrBuild(String marker, @TempDir Path outside) throws IOException {
        Path module = Files.createDirectories(outside.resolve("shop/app"));
        Files.createFile(module.resolve("build.gradle"));
        Files.createFile(module.resolveSibling(marker));
        Files.createFile(outside.resolve("gradlew"));
        assertThat(BuildWrapper.find(module, "gradlew")).isEmpty();

        Path script = Files.createFile(module.resolveSibling("gradlew"));
        assertThat(BuildWrapper.find(module, "gradlew")).contains(new BuildWrapper(script));
    }
}
