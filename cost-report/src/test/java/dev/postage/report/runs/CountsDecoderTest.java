package dev.postage.report.runs;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import org.junit.jupiter.api.Test;

final class CountsDecoderTest {
    @Test
    void aRunFailsWithEveryMetricThatMatchesNothing() {
        SampleProgram program = consumer(1, 1, 16)
                .uncountedMetric("calls(shop.Cart#ad)", "shop.Cart has no method ad.")
                .metric("calls(shop.Cart#add)", 1)
                .uncountedMetric("calls(shop.Price#of)", "The program has no class shop.Price.");

        assertThatExceptionOfType(RunException.class)
                .isThrownBy(() -> Samples.runs(program))
                .withMessage("cannot count calls(shop.Cart#ad): shop.Cart has no method ad."
                        + " Also cannot count calls(shop.Price#of): The program has no class shop.Price.");
    }
}
