package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LimitProfileTest {
    @ParameterizedTest
    @EnumSource
    void listsLimitsAsBaselinesStoreThem(LimitProfile profile) {
        assertThat(DefaultLimit.parseAll(profile.limits()).stream().map(DefaultLimit::text))
                .isNotEmpty()
                .containsExactlyElementsOf(profile.limits());
    }

    @Test
    void combinesTheRefinementsThatApplyToARow() {
        List<MetricId> metrics = MetricId.standardAnd(List.of("sql.commits", "socket.writes"));

        assertThat(SuiteLimits.ofSingleRun(metrics).stream().map(DefaultLimit::text))
                .containsExactly("instructions<=+5%+50", "objects<=+5%", "bytes<=+10%+256", "sql.commits<=+5%+0.2");
    }
}
