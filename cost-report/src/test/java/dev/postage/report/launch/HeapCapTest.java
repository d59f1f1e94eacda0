package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapCapTest {
    @ParameterizedTest
    @CsvSource({
        "-Xmx1G -Xmx300m, 300",
        "-XX:MaxHeapSize=268435456, 256",
        "-XX:MaxRAM=1g, 256",
        "-XX:MaxRAM=1g -XX:MaxRAMPercentage=12.5, 128",
        "-XX:MaxRAM=1g -XX:MaxRAMFraction=2, 512",
        "-Xmx200m -XX:MaxRAMPercentage=90, 200"
    })
    void readsEveryWayToLimitTheHeap(String options, long megabytes) {
        assertThat(HeapCap.maximum(List.of(options.split(" ")))).contains(megabytes);
    }

    @ParameterizedTest
    @CsvSource({"-Dx=y, -Xmx300m", "-Xms64m, -Xmx300m", "-Xms512m, ''", "-Xmx2g, ''"})
    void givesWayToTheProgramsOwnOptions(String own, String added) {
        Map<String, String> environment = Map.of("JAVA_TOOL_OPTIONS", "-Xmx400m", "_JAVA_OPTIONS", "-Xmx300m");
        Program program = new Program(List.of(own, "App"), Path.of(""));
        assertThat(String.join(" ", HeapCap.ofPlain(program, environment))).isEqualTo(added);
    }

    @Test
    void namesTheCapWhenTheHeapRunsOut() {
        List<String> output = List.of("java.lang.OutOfMemoryError: Java heap space");
        assertThat(HeapCap.hint(List.of("-Xmx1g", "-Xmx64m"), output).orElseThrow())
                .contains("64 MB");
        assertThat(HeapCap.hint(List.of("-Xmx1g"), output)).isEmpty();
    }
}
