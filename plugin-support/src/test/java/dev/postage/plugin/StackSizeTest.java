package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StackSizeTest {
    @Test
    void isFourTimesWhatTheUserAsksFor() {
        assertThat(StackSize.option("-Xmx1g")).isEqualTo("-Xss8192k");
        assertThat(StackSize.option("-Xss256k")).isEqualTo("-Xss1024k");
        assertThat(StackSize.option("-Xss16M -ea -Xss1048576")).isEqualTo("-Xss65536k");
        assertThat(StackSize.option("-XX:ThreadStackSize=512")).isEqualTo("-Xss2048k");
    }

    @Test
    void isNeverMoreThanTheJvmAccepts() {
        assertThat(StackSize.option("-Xss1g")).isEqualTo("-Xss1048576k");
    }
}
