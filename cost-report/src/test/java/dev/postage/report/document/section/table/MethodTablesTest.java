package dev.postage.report.document.section.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class MethodTablesTest {
    @Test
    void sortsByTheMetricAndRowsWithoutItByTheirInstructions() {
        List<Counts> rows =
                List.of(new Counts(1, 0, 0), new Counts(3, 1, 16), new Counts(5, 0, 0), new Counts(2, -4, -64));

        assertThat(MethodTables.largestFirst(rows, Function.identity(), Metric.BLOCKS))
                .map(Counts::instructions)
                .containsExactly(2L, 3L, 5L, 1L);
    }
}
