package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Counts;
import org.junit.jupiter.api.Test;

final class JdkDifferenceTest {
    @Test
    void anotherBuildOfTheJdkMattersOnlyToTheMetricsThatMoved() {
        OtherBuild build = new OtherBuild("17.0.15+6", new Counts(5, 0, 0), new Counts(0, 0, 16));

        assertThat(build.same(Metric.INSTRUCTIONS)).isFalse();
        assertThat(build.same(Metric.BYTES)).isFalse();
        assertThat(build.same(Metric.BLOCKS)).isTrue();
    }

    @Test
    void aRiseInOneClassAndAFallInAnotherDoNotCancelOut() {
        Counts moved = new Counts(5, 0, 0);

        assertThat(new OtherBuild("17.0.15+6", moved, moved).same(Metric.INSTRUCTIONS))
                .isFalse();
    }
}
