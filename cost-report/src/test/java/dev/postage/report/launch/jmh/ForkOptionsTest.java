package dev.postage.report.launch.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ForkOptionsTest {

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
