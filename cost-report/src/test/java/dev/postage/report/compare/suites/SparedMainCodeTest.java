package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changed files let a report say that the main code is untouched. */
final class SparedMainCodeTest {
    @ParameterizedTest
    @CsvSource({
        "pom.xml, true",
        "core/src/test/java/TillTest.java, true",
        "core/src/main/java/Till.java, false",
        "source/Till.kt, false",
        "src/main/resources/app.yml, false"
    })
    void onlyItsSourcesAndResourcesTouchIt(String path, boolean spared) {
        assertThat(new ChangedFiles(List.of("README.md", path)).spareMainCode()).isEqualTo(spared);
    }
}
