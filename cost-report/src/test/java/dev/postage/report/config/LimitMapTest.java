package dev.postage.report.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LimitMapTest {
    private static final String START = """
            schema: 2
            scenarios:
              - name: till
                jar: postage.yaml
                arguments: ['{n}']
                limits:
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "objects: [50, +1%]\nbytes: +5%",
                "- objects: 50\n- objects<=+1%\n- bytes: +5%",
                "{objects: [50, '+1%'], bytes: +5%}"
            })
    void aMapMeansTheSameAsAList(String limits) throws Exception {
        assertThat(read(limits)).hasSize(3).isEqualTo(read("[objects<=50, objects<=+1%, bytes<=+5%]"));
    }

    @Test
    void anUnknownMetricIsReportedAtItsKey() {
        assertThatThrownBy(() -> read("objects: 1\ncycles: 5"))
                .hasMessageContaining("postage.yaml:8:7")
                .hasMessageContaining("unknown metric 'cycles'");
    }

    private List<List<Object>> read(String limits) throws Exception {
        Path file = Files.writeString(folder.resolve("postage.yaml"), START + limits.indent(6));
        return Configuration.read(file, Optional.empty()).scenarios().get(0).limits().stream()
                .map(limit -> List.<Object>of(limit.measure(), limit.bound()))
                .toList();
    }
}
