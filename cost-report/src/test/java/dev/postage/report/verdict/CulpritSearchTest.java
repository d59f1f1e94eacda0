package dev.postage.report.verdict;

import static dev.postage.report.sample.SampleLines.tariff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.SteadyLines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.sample.SampleLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CulpritSearchTest {
    private static final String NO_MORE_OBJECTS = "objects<=+0%";

    @Test
    void ranksByTheMetricOfTheBrokenLimit() throws Exception {
        SampleLines now = tariff().line(42, "a.Slow#sum", 1_000, 1).line(43, "a.Lavish#copy", 10, 2);

        Culprits culprits = Culprits.of(now.after(tariff().cost(), "bytes<=+100%"));

        assertThat(culprits.lines()).map(LineCost::line).containsExactly(43, 42);
        assertThat(culprits.compared()).isTrue();
        assertThat(culprits.incomplete()).isFalse();
    }

    @Test
    void namesAtMostFiveLinesAndNoneWithATinyShare() throws Exception {
        SampleLines many = tariff();
        for (int line = 1; line <= 7; line++) {
            many.line(line, "a.Step#number" + line, 10, line);
        }
        SampleLines uneven = tariff().line(42, "a.Much#copy", 10, 100).line(43, "a.Little#copy", 10, 1);

        assertThat(Culprits.of(many.after(tariff().cost(), NO_MORE_OBJECTS)).lines())
                .map(LineCost::line)
                .containsExactly(7, 6, 5, 4, 3);
        assertThat(Culprits.of(uneven.after(tariff().cost(), NO_MORE_OBJECTS)).lines())
                .map(LineCost::line)
                .containsExactly(42);
    }

    @Test
    void blamesNoLineForGrowthElsewhere() throws Exception {
        Judged judged = tariff().elsewhere(10, 5).after(tariff().cost(), NO_MORE_OBJECTS);

        assertThat(Culprits.of(judged).lines()).isEmpty();
        assertThat(Culprits.of(judged).incomplete()).isTrue();
    }

    @Test
    void showsWholeCostsIfThereIsNothingToCompareWith() throws Exception {
        SampleLines now = tariff().line(42, "a.Lavish#copy", 10, 9);

        assertThat(new Judged[] {
                    now.alone("objects<=1"),
                    now.after(tariff().cost().withLines(LineCosts.NONE), NO_MORE_OBJECTS),
                    now.after(now.cost(), "objects<=1")
                })
                .allSatisfy(judged -> {
                    assertThat(Culprits.of(judged).compared()).isFalse();
                    assertThat(Culprits.of(judged).lines()).map(LineCost::line).containsExactly(42, 41);
                });
    }

    @Test
    void linesExplainNeitherAPassNorTheStartup() throws Exception {
        assertThat(Culprits.of(tariff().alone("objects<=1000"))).isEqualTo(Culprits.NONE);
        assertThat(Culprits.of(tariff().alone("cold.objects<=1"))).isEqualTo(Culprits.NONE);
    }

    @Test
    void aBrokenLimitOnTheColdStartHasTheMostExpensiveLinesOfThatRun() throws Exception {
        Judged judged = tariff().alone("cold.objects<=1");
        LineCosts start = tariff().line(7, "java.util.regex.Pattern#compile", 100, 50)
                .cost()
                .lines();

        Culprits culprits = Culprits.of(judged.withLines(new LineCosts(
                new SteadyLines(List.of(), Map.of(), Counts.ZERO, Map.of(), List.of()),
                start.lines(),
                Optional.empty())));

        assertThat(culprits.cold()).isTrue();
        assertThat(culprits.lines()).map(LineCost::line).containsExactly(7, 41);
    }
}
