package dev.postage.report.document.flame;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.CallTree;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FlameFormatTest {
    private static final Caption CAPTION = new Caption("none", "bytes", "JDK 17", List.of());

    @Test
    void isChosenByFileExtension() {
        assertThat(FlameFormat.of("raw.speedscope.json")).contains(FlameFormat.SPEEDSCOPE);
        assertThat(FlameFormat.of("a.svg.html")).contains(FlameFormat.HTML);
        assertThat(FlameFormat.of("raw.json")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void isDeterministicAndHandlesAnEmptyTree(FlameFormat format) throws IOException {
        assertThat(FlameSamples.text(format, FlameSamples.comparison()))
                .isEqualTo(FlameSamples.text(format, FlameSamples.comparison()));
        FlameGraph empty = FlameGraph.of(CAPTION, Metric.BYTES, 1, CallTree.EMPTY);
        assertThat(FlameSamples.text(format, empty)).doesNotContain("{{").hasSizeLessThan(50_000);
    }

    @Test
    void rejectsZeroMessages() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FlameGraph.of(CAPTION, Metric.BYTES, 0, CallTree.EMPTY))
                .withMessage("a flame graph needs at least 1 message, not 0");
    }
}
