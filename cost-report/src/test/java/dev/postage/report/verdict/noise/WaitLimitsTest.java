package dev.postage.report.verdict.noise;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WaitLimitsTest {
    private static final MetricId MICROS = MetricId.parse("waits.micros").orElseThrow();

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a new wait of a microsecond,           0,    1,    1,    true
            a wait that is a fifth longer,       1000, 1200, 1200, true
            a wait that is hardly longer,        1000, 1040, 1040, false
            the same wait,                       1000, 1000, 1000, false
            a wait that differs between JVMs,    0,    100,  120,  false
            a wait that dwarfs that difference,  0,    100,  101,  true
            """)
    void countsOnlyGrowthThatRepeats(String story, long before, long lowest, long highest, boolean counts)
            throws Exception {
        Cost now = Samples.cost("shop", waiting(lowest), waiting(highest));

        assertThat(WaitLimits.grewRepeatably(MICROS, recorded(waiting(before)), now))
                .as(story)
                .isEqualTo(counts);
    }

    @Test
    void ignoresATimerThatTicksEquallyOftenInAllJvms() throws Exception {
        Cost ticking = Samples.cost("shop", waiting(100).helper("timer", 1).helperCountsMetrics());

        assertThat(WaitLimits.grewRepeatably(MICROS, recorded(waiting(100)), ticking))
                .isFalse();
        assertThat(ticking.steady(MICROS).difference()).isEqualTo(200_000);
    }

    private static Recorded recorded(SampleProgram program) throws Exception {
        return Recorded.of(Samples.cost("shop", program));
    }

    private static SampleProgram waiting(long micros) {
        return consumer(100, 1, 16).metric("waits.micros", micros);
    }
}
