package dev.postage.report.verdict;

import static dev.postage.report.sample.Estimated.copying;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SeverityTest {
    private static Cost calling(int times) throws Exception {
        return copying(100)
                .with("sql.statements", times)
                .with("http.calls", times)
                .cost();
    }

    private static String worst(List<Limit> own) throws Exception {
        Verdict verdict = judge(List.of(), calling(1)).judge(calling(7), own).verdict();
        return Severity.ranked(((Verdict.Breach) verdict).broken())
                .get(0)
                .limit()
                .measure()
                .displayName();
    }

    @Test
    void newThreadsLeadTheirSideEffects() throws Exception {
        Cost before =
                copying(100).with("threads.started", 0).with("bytes.direct", 0).cost();
        Cost now = copying(100)
                .instructions(3_000)
                .with("threads.started", 2)
                .with("bytes.direct", 8_256)
                .cost();
        Verdict verdict = judge(List.of(), before).judge(now, List.of()).verdict();

        assertThat(Severity.ranked(((Verdict.Breach) verdict).broken()))
                .map(check -> check.limit().measure().displayName())
                .startsWith("threads.started", "instructions");
    }

    @Test
    void theUsersOwnLimitLeadsAmongTheCostliestMetrics() throws Exception {
        assertThat(worst(List.of())).isEqualTo("sql.statements");
        assertThat(worst(limits("http.calls<=1"))).isEqualTo("http.calls");
    }
}
