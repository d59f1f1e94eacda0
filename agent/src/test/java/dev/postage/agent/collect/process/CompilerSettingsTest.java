package dev.postage.agent.collect.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CompilerSettingsTest {
    @Test
    void namesEachIntrinsicOnceAndInOrderHoweverTheyWereGiven() {
        for (String given :
                List.of("_a,_ab,_b", "_ab,_a,_b", "_a,_a,_ab,_b", "_a,,_ab,_b", "_a,_ab,_b,", "_a,_ab\n_b")) {
            assertThat(CompilerSettings.sorted(given)).as(given).isEqualTo("_a,_ab,_b");
        }
        assertThat(CompilerSettings.sorted("")).isEmpty();
    }
}
