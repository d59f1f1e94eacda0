package dev.postage.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.agent.instrument.metric.ExtraMetric;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtraMetricsTest {
    @Test
    void keepsTheOrderAndDropsDuplicates() {
        assertThat(ExtraMetrics.of(List.of("calls(c.D#n)", "calls(a.B#<init>)", "calls(c.D#n)")))
                .map(ExtraMetric::label)
                .containsExactly("calls(c.D#n)", "calls(a.B#<init>)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "calls",
                "calls()",
                "calls(a.B)",
                "calls(#m)",
                "calls(a.B#)",
                "calls(a.B#m",
                "calls(a.B#m)+calls(c.D#n)"
            })
    void refusesALabelThatDoesNotNameOneMethod(String label) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExtraMetrics.of(List.of(label)))
                .withMessageStartingWith("option metrics=" + label + " does not name one method.");
    }

    @Test
    void refusesAnUnknownMetric() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExtraMetrics.of(List.of("cals(a.B#m)")))
                .withMessageStartingWith("option metrics=cals(a.B#m) names no known metric.");
    }
}
