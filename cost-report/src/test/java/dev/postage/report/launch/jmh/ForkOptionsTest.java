package dev.postage.report.launch.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ForkOptionsTest {

    @Test
    void enlargesTheStackForInstrumentedFrames() {
        ForkOptions options =
                ForkOptions.of(List.of("-Xss64m", "-XX:ThreadStackSize=2048", "-Xss4194304", "-Xss1G", "-Xss256k"));

        assertThat(options.passed()).containsExactly("-Xss262144k", "-Xss8192k", "-Xss16384k", "-Xss1048576k");
        assertThat(options.dropped()).containsExactly("-Xss256k");
    }

    @Test
    void passesOtherSpellingsAndOptionsThatChangeWhatCodeDoes() {
        List<String> options = List.of("-XX:MaxHeapSize=2g", "-Xmx2097152k", "-p", "mods", "-XX:AutoBoxCacheMax=999");

        assertThat(ForkOptions.of(options).passed()).isEqualTo(options);
    }

    @Test
    void passesWhatCodeMayNeedAndDropsTuning() {
        ForkOptions options = ForkOptions.of(List.of(
                "-server",
                "-Dshop=open",
                "--add-opens",
                "java.base/java.lang=ALL-UNNAMED",
                "-XX:+UseG1GC",
                "-ea:shop...",
                "-Xint"));

        assertThat(options.passed())
                .containsExactly("-Dshop=open", "--add-opens", "java.base/java.lang=ALL-UNNAMED", "-ea:shop...");
        assertThat(options.dropped()).containsExactly("-server", "-XX:+UseG1GC", "-Xint");
    }

    @Test
    void onlyEnlargesTheHeapWhileReferencesStaySmall() {
        assertThat(ForkOptions.of(List.of("-Xmx768m", "-Xmx1g", "-Xmx2048M", "-Xmx31g", "-Xmx32g", "-Xms4g"))
                        .passed())
                .containsExactly("-Xmx2048M", "-Xmx31g");
    }
}
