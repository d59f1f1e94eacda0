package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalSaltTest {
    @Test
    void staysTheSameForAUserAndIsNotInTheCache(@TempDir Path home, @TempDir Path otherHome) {
        assertThat(salt(home)).isEqualTo(salt(home)).isNotEqualTo(salt(otherHome));
        assertThat(home.resolve(".local/state/postage/salt")).hasContent(salt(home));
        assertThat(home.resolve(".cache")).doesNotExist();
    }

    private static String salt(Path home) {
        return new ResultCache(Map.of("HOME", home.toString())).salt();
    }
}
