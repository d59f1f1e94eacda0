package dev.postage.report.config.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.config.Configuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DefaultParallelismTest {
    @ParameterizedTest
    @CsvSource({"2, '', true", "2, 'jobs: 1', false", "2, 'jobs: 3', false", "1, '', false"})
    void onlySchema2DerivesTheDefaultFromTheMachine(int schema, String jobs, boolean left, @TempDir Path folder)
            throws Exception {
        String text =
                "schema: " + schema + "\n" + jobs + "\nscenarios: [{name: a, main: A, classPath: ., arguments: '{n}'}]";
        Path file = Files.writeString(folder.resolve("postage.yaml"), text);
        assertThat(Configuration.read(file, Optional.empty()).sideBySide()).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"1, 64, 1", "2, 7, 2", "4, 16, 4", "16, 8, 2", "4, 2, 1", "96, 512, 8"})
    void eachJobGetsAProcessorAndThreeGigabytes(int processors, long gigabytes, int jobs) {
        assertThat(DefaultParallelism.fitting(processors, gigabytes << 30)).isEqualTo(jobs);
    }
}
