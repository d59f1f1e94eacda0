package dev.postage.calibration.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.calibration.data.Timing;
import org.junit.jupiter.api.Test;

class WorkloadTimerTest {

    @Test
    void ignoresTheWarmUpAndOneLuckyIteration() {
        double[] iterationsNs = {
            900, 400, 1, 200, 200, 200, 200, 200, 200, 200, 180, 170, 104, 101, 90, 300, 103, 102, 100, 105
        };

        assertThat(WorkloadTimer.summarize("json", 17, iterationsNs)).isEqualTo(new Timing("json", 17, 100, 104));
    }
}
