package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RunReaderTest {
    @Test
    void pathsAndMethodsMayDifferSlightlyOnlyWhileTheJvmIsRunning() {
        Counts byPath = new Counts(59_639_228, 195_639, 17_308_360);
        Counts byMethod = new Counts(59_639_228, 195_637, 17_308_328);

        assertThat(RunReader.agree(byPath, byMethod, true)).isTrue();
        assertThat(RunReader.agree(byPath, byMethod, false)).isFalse();
        assertThat(RunReader.agree(byPath, new Counts(59_639_228, 190_000, 17_000_000), true))
                .isFalse();
    }
}
