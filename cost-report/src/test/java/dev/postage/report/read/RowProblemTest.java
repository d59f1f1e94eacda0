package dev.postage.report.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.UncountedCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RowProblemTest {
    private static final PointCounts.Cost FREE = new PointCounts.Cost(0, 0, 0, List.of());
    private static final String UNCOUNTED = UncountedCode.PROBLEM + "Tables#build";
    private static final String OVERFLOW = "its stack overflowed";

    @Test
    void aRowWithIntactCountsHasNone() {
        assertThat(RowProblem.of(details("", ""))).isEmpty();
    }

    @Test
    void uncountedCodeAffectsARowOnAnyThread() {
        RowProblem problem = new RowProblem(RowProblem.Kind.UNCOUNTED_CODE, UNCOUNTED);
        assertThat(RowProblem.of(details(UNCOUNTED, ""))).contains(problem);
        assertThat(RowProblem.of(details("", UNCOUNTED))).contains(problem);
    }

    @Test
    void damageAffectsARowOnlyOnItsOwnThread() {
        assertThat(RowProblem.of(details(OVERFLOW, UNCOUNTED)))
                .contains(new RowProblem(RowProblem.Kind.DAMAGED_COUNTS, OVERFLOW));
        assertThat(RowProblem.of(details("", OVERFLOW))).isEmpty();
    }

    private static CodeCounts.Point details(String own, String handedOver) {
        CodeCounts.Point others = new CodeCounts.Point(FREE, FREE, List.of(), 0, handedOver);
        return new CodeCounts.Point(FREE, FREE, List.of(), 0, own)
                .with(Optional.of(new CodeCounts.HandedOver(FREE, FREE, FREE, FREE, others, false)));
    }
}
