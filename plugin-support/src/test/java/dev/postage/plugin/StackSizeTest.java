package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StackSizeTest {
    @Test
    void isTwiceWhatTheUserAsksFor() {
        assertThat(StackSize.option("-Xmx1g")).isEqualTo("-Xss8192k");
        assertThat(StackSize.option("-Xss256k")).isEqualTo("-Xss512k");
        assertThat(StackSize.option("-Xss16M -ea -Xss1048576")).isEqualTo("-Xss32768k");
        assertThat(StackSize.option("-XX:ThreadStackSize=512")).isEqualTo("-Xss1024k");
    }

    @Test
    void isNeverMoreThanTheJvmAccepts() {
        assertThat(StackSize.option("-Xss1g")).isEqualTo("-Xss1048576k");
    }
}
