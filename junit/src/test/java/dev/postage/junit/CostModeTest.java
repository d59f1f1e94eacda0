package dev.postage.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class CostModeTest {
    @Test
    void isWrittenInLowerCaseWithHyphens() {
        assertThat(CostMode.of("")).isEqualTo(CostMode.CHECK);
        assertThat(CostMode.of("skip")).isEqualTo(CostMode.SKIP);
        assertThat(CostMode.of("save-baseline")).isEqualTo(CostMode.SAVE_BASELINE);
    }

    @Test
    void anUnknownValueGetsTheListOfValidOnes() {
        assertThatThrownBy(() -> CostMode.of("renew"))
                .hasMessageStartingWith("-Dpostage.cost=renew is unknown. Use accept, save-baseline, ");
    }
}
