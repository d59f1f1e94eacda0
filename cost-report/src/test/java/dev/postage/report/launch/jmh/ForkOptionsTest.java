package dev.postage.report.launch.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.flags.MeasuredJvmFlags;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Operations;
import dev.postage.report.runs.PlatformChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForkOptionsTest {

    @Test
    void enlargesTheStackForInstrumentedFrames() {
        ForkOptions options =
                ForkOptions.of(List.of("-Xss64m", "-XX:ThreadStackSize=2048", "-Xss4194304", "-Xss1G", "-Xss256k"));

        assertThat(options.passed()).containsExactly("-Xss262144k", "-Xss8192k", "-Xss16384k", "-Xss1048576k");
        assertThat(options.dropped()).containsExactly("-Xss256k");
    }

    @ParameterizedTest
    @CsvSource({
        "-Xss2m, true",
        "-Xmx2097152k, true",
        "-Xmx3221225472, true",
        "-Xmx2g, false",
        "-XX:MaxHeapSize=2g, true",
        "--module-path=mods, true",
        "-XX:+AllowRedefinitionToAddDeleteMethods, true",
        "-XX:AutoBoxCacheMax=999, false"
    })
    void aBaselineMayLackAnOptionThatChangesNoCount(String option, boolean comparable) {
        Fingerprint saved = conditions("amd64", List.of());
        for (String processor : List.of("amd64", "aarch64")) {
            Fingerprint now =
                    conditions(processor, ForkOptions.of(List.of(option)).passed());

            assertThat(PlatformChange.obstaclesAmong(saved.obstaclesTo(now)).isEmpty())
                    .isEqualTo(comparable);
            assertThat(now.obstaclesTo(now)).isEmpty();
        }
    }

    private static Fingerprint conditions(String processor, List<String> options) {
        List<String> flags = new ArrayList<>(List.of("-XX:DisableIntrinsic=345-names-" + processor.length()));
        MeasuredJvmFlags.of(List.of(), options).forEach(flag -> flags.add(flag.word()));
        flags.addAll(options);
        return new Fingerprint(new TreeMap<>(Map.of(
                Fingerprint.FLAGS, String.join(" ", flags), "os.arch", processor, Operations.PER_DELIVERY, "1")));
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
