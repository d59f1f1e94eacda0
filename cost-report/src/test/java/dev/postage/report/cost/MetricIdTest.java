package dev.postage.report.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MetricIdTest {
    private static final String LOOK_UP = "calls(com.acme.Prices#lookUp)";
    private static final MetricId CALLS = MetricId.parse(LOOK_UP).orElseThrow();

    @Test
    void objectsAndBlocksNameTheSameMetric() {
        assertThat(MetricId.parse("objects")).contains(Metric.BLOCKS);
        assertThat(MetricId.parse("blocks")).contains(Metric.BLOCKS);
        assertThat(Measure.labelled("cold.objects")).contains(new Measure(Phase.COLD, Metric.BLOCKS));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "calls(Till#add)",
                "calls(com.acme.objects.Cache.Entry#<init>)",
                "calls(com.acme.Main$1#run$Body)",
                "calls(com.acme.Prices$#lookUp)",
                "calls(cold.run.Größe#wiegen)",
                "calls(com.acme.PricesKt#lookUp-impl)"
            })
    void theLabelOfCallsIsKeptAsWritten(String label) {
        assertThat(Measure.labelled(label).map(Measure::id).map(MetricId::label))
                .contains(label);
        assertThat(Measure.labelled("run." + label).map(Measure::phase)).contains(Phase.RUN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "calls",
                "calls()",
                "calls(Till)",
                "calls(Till::add)",
                "calls(Till#add(int))",
                "calls(Till#*)",
                "bytes(Till#add)"
            })
    void aMalformedLabelIsNoMetric(String label) {
        assertThat(MetricId.parse(label)).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> MetricId.standardAnd(List.of(label)))
                .withMessageContainingAll(label, "calls(package.Class#method)");
    }

    @Test
    void bothSpellingsOfANestedClassNameTheSameMetric() {
        assertThat(MetricId.parse("calls(a.B$C$D#e)").map(MetricId::label)).contains("calls(a.B.C.D#e)");
    }

    @Test
    void countsKeepOnlyTheExtraMetricsThatAreNotZero() {
        Counts some = new Counts(7, 1, 16).plus(CALLS.counts(3));
        assertThat(some.extra()).isEqualTo(Map.of(LOOK_UP, 3L));
        assertThat(some).isNotEqualTo(new Counts(7, 1, 16));
        assertThat(some.minus(CALLS.counts(3))).isEqualTo(new Counts(7, 1, 16));
        assertThat(CALLS.of(Counts.ZERO.minus(some))).isEqualTo(-3);
        assertThat(Counts.ZERO.minus(some).positivePart()).isEqualTo(Counts.ZERO);
    }

    @Test
    void anExtraMetricOrdersCountsThatAreOtherwiseEqual() {
        assertThat(List.of(Counts.ZERO, CALLS.counts(1), CALLS.counts(2), new Counts(1, 0, 0)))
                .isSortedAccordingTo(Counts.BY_COST);
        assertThat(Counts.BY_COST.compare(CALLS.counts(2), CALLS.counts(1))).isPositive();
    }
}
