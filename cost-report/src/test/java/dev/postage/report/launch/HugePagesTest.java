package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HugePagesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "always [madvise] never, true",
        "[always] madvise never, true",
        "always madvise [never], false",
        "'', false"
    })
    void areRequestedIfTheSystemOffersThem(String modes, boolean offered) throws IOException {
        assertThat(HugePages.at(Files.writeString(folder.resolve("enabled"), modes)))
                .isEqualTo(new HugePages(offered));
    }

    @Test
    void areNotRequestedIfTheSystemLacksThem() {
        assertThat(HugePages.at(folder.resolve("absent")).words()).isEmpty();
    }

    @Test
    void leaveNoTraceInTheFlagsOfAFingerprint() {
        String flags = String.join(" ", List.of("-Xint", HugePages.FLAG, "--patch-module=java.base=pinned"));
        assertThat(JvmCommands.withoutTuning(flags)).isEqualTo("-Xint --patch-module=java.base=pinned");
    }
}
