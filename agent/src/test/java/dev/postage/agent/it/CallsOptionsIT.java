package dev.postage.agent.it;

import static dev.postage.agent.counts.Mark.Kind.EXIT;
import static dev.postage.agent.counts.Mark.Kind.FIRST_BEGIN;
import static dev.postage.agent.counts.Mark.Kind.LAST_END;
import static dev.postage.agent.it.CallsRun.PRICES;
import static dev.postage.agent.it.CallsRun.PROGRAM;
import static dev.postage.agent.it.CallsRun.WORK;
import static dev.postage.agent.it.CallsRun.program;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.PointCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code calls(Class#method)} together with the agent's options for call paths, delivery points and {@code inside}. */
@Tag("ci")
class CallsOptionsIT {
    @TempDir
    private Path folder;

    @Test
    void countsByCallPathAndForEachDeliveryPoint() throws IOException {
        MetricTotals paths = CallsRun.of(
                        program().with("tree=on").with("apart=on").withJdkCache(), List.of(WORK, PRICES), folder)
                .totals();

        assertThat(paths.byCaller(PRICES, LAST_END))
                .isEqualTo(Map.of(
                        "rest > Fixed#lookUp", 1L,
                        "CallsProgram#implementations > Fixed#lookUp", 3L,
                        "CallsProgram#implementations > Failing#lookUp", 3L,
                        "Fixed#lookUp > Fixed#lookUp", 3L,
                        "Unrelated#lookUp > Fixed#lookUp", 3L));
        assertThat(paths.total(WORK, EXIT)).isEqualTo(6);
        assertThat(testCosts(paths, PRICES)).containsExactly(4L, 8L, 4L, 4L);
    }

    @Test
    void countsOutsideOfDeliveriesAsOneSumIfOnlyTheirPathsAreWanted() throws IOException {
        MetricTotals paths = CallsRun.of(program().with("tree=deliveries").quick(), List.of(WORK, PRICES), folder)
                .totals();

        assertThat(paths.byCaller(PRICES, FIRST_BEGIN)).isEqualTo(Map.of("rest", 1L));
        assertThat(paths.byCaller(PRICES, EXIT))
                .isEqualTo(Map.of(
                        "rest", 2L,
                        "CallsProgram#implementations > Fixed#lookUp", 3L,
                        "CallsProgram#implementations > Failing#lookUp", 3L,
                        "Fixed#lookUp > Fixed#lookUp", 3L,
                        "Unrelated#lookUp > Fixed#lookUp", 3L));
        assertThat(paths.byCaller(WORK, LAST_END)).isEqualTo(Map.of("Job#run > Job#work", 6L));
    }

    @Test
    void countsOnlyInsideAMethodAndTheTasksItHandsOver() throws IOException {
        ChildRun inside =
                program().with("inside=" + PROGRAM + "#unit").with("apart=on").quick();

        MetricTotals below = CallsRun.of(inside, List.of(WORK, PRICES), folder).totals();

        assertThat(below.total(PRICES, EXIT)).isEqualTo(12);
        assertThat(below.total(WORK, EXIT)).isEqualTo(6);
        assertThat(testCosts(below, PRICES)).containsExactly(4L, 8L, 4L, 4L);
    }

    private static Stream<Long> testCosts(MetricTotals totals, String label) {
        PointCounts unit = totals.counts().points().get(0);
        return Stream.of(unit.first(), unit.later(), unit.lowest(), unit.highest())
                .map(cost -> totals.value(label, cost.extra()));
    }
}
