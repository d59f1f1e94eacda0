package dev.postage.report.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.sample.BuiltIns;
import org.junit.jupiter.api.Test;

/** Which metric a search over releases follows by default. */
final class MostChangedTest {
    @Test
    void aLeakOutweighsMoreInstructionsWhetherItComesOrGoes() throws Exception {
        Cost leaking = BuiltIns.of("retained.bytes", 56).cost(1_000);
        Cost fixed = new BuiltIns().cost(20_000);

        assertThat(MostChanged.between(leaking, fixed).label()).isEqualTo("retained.bytes");
        assertThat(MostChanged.between(fixed, leaking).label()).isEqualTo("retained.bytes");
    }

    @Test
    void detailsAndNoiseAreNeverChosen() throws Exception {
        Cost later = BuiltIns.of("native.calls", 50).and("retained.bytes", 2).cost(1_100);

        assertThat(MostChanged.between(new BuiltIns().cost(), later)).isEqualTo(Metric.INSTRUCTIONS);
    }
}
