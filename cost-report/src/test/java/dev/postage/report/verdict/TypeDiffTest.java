package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class TypeDiffTest {
    private static final String UNNAMED = "(clone or instance by Unsafe)";
    private static final Map<String, Allocation> BEFORE = Map.of(
            "byte[]", new Allocation(100, 2_400), "app.Order", new Allocation(10, 240), "gone", new Allocation(5, 80));
    private static final Map<String, Allocation> NOW = Map.of(
            "byte[]",
            new Allocation(101, 9_000),
            "app.Order",
            new Allocation(30, 720),
            "app.New",
            new Allocation(4, 64));

    private static List<String> names(Metric... metrics) {
        return Rankings.most(TypeDiff.all(BEFORE, NOW), TypeGrowth::more, List.of(metrics)).stream()
                .map(TypeGrowth::type)
                .toList();
    }

    @Test
    void ranksTypesByGrowthInTheBrokenMetric() {
        assertThat(names(Metric.BLOCKS)).containsExactly("app.Order", "app.New", "byte[]");
        assertThat(names(Metric.BYTES)).containsExactly("byte[]", "app.Order", "app.New");
        assertThat(names(Metric.BLOCKS, Metric.BYTES)).containsExactly("app.Order", "byte[]", "app.New");
        assertThat(names(Metric.INSTRUCTIONS)).isEmpty();
        assertThat(Rankings.most(TypeDiff.all(BEFORE, NOW), TypeGrowth::more, List.of(Metric.BLOCKS))
                        .get(0)
                        .more())
                .isEqualTo(new Counts(0, 20, 480));
    }

    @Test
    void reportsNoGrowthIfTheBaselineHasNoTypes() {
        assertThat(Rankings.most(TypeDiff.all(Map.of(), NOW), TypeGrowth::more, List.of(Metric.BLOCKS)))
                .isEmpty();
    }

    /** Its clones would seem to be new ones. */
    @Test
    void reportsNoGrowthIfTheBaselineHasUntypedClones() {
        Map<String, Allocation> unnamed = new TreeMap<>(BEFORE);
        unnamed.put(UNNAMED, new Allocation(7, 168));
        assertThat(Rankings.most(TypeDiff.all(unnamed, NOW), TypeGrowth::more, List.of(Metric.BLOCKS)))
                .isEmpty();
        Map<String, Allocation> still = new TreeMap<>(NOW);
        still.put(UNNAMED, new Allocation(7, 168));
        assertThat(Rankings.most(TypeDiff.all(unnamed, still), TypeGrowth::more, List.of(Metric.BLOCKS)))
                .hasSize(3);
    }
}
