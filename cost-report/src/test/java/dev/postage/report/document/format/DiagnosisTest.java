package dev.postage.report.document.format;

import static dev.postage.report.sample.Estimated.copying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Estimated;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiagnosisTest {
    private static final String LIMITED = "select * from orders where id > ? limit ?";
    private static final String UNLIMITED = "select * from orders where id > ?";

    @Test
    void aFailureBeginsWithTheChangeInAStatement() throws Exception {
        String text = text(running(UNLIMITED).objects(2).after(running(LIMITED)));

        assertThat(text.lines().limit(5)).contains("  An SQL statement has changed: removed 'limit ?'.");
        assertThat(text).containsOnlyOnce("removed");
    }

    @Test
    void aChangedStatementIsShownEvenIfAllCountsAreEqual() throws Exception {
        assertThat(text(running(UNLIMITED).after(running(LIMITED))))
                .contains(UNLIMITED + ": removed 'limit ?'", "1 pass");
    }

    @Test
    void anUnrelatedStatementIsNoRewrite() throws Exception {
        assertThat(text(running("delete from orders where id > ?").after(running(LIMITED))))
                .doesNotContain("changed");
    }

    @Test
    void aFailureBeginsWithTheSizeOfOffHeapAllocation() throws Exception {
        String text = text(
                copying(100).with("bytes.direct", 10 << 20).after(copying(100).with("bytes.direct", 0)));

        assertThat(text).containsOnlyOnce(": each message allocates 10 MB off the heap instead of none");
    }

    @Test
    void aFailureBeginsWithANewRoundTrip() throws Exception {
        String text = text(
                copying(100).with("socket.roundtrips", 6).after(copying(100).with("socket.roundtrips", 5)));

        assertThat(text).containsOnlyOnce(": each message waits for 6 round trips instead of 5");
    }

    @Test
    void aFailureBeginsWithLeakedClasses() throws Exception {
        Estimated leaking = copying(100).with("retained.objects", 90).with("retained.objects[java.lang.Class]", 3);

        assertThat(text(leaking.after(copying(100).with("retained.objects", 0)))
                        .lines()
                        .limit(5))
                .contains(
                        "  Likely memory leak: each message leaves 3 new classes in a class loader, until Metaspace is full.");
    }

    @Test
    void aFailureBeginsWithNewWaits() throws Exception {
        String text = text(copying(100).with("waits", 20).after(copying(100).with("waits", 2)));

        assertThat(text).containsOnlyOnce(": each message causes 20 sleeps or timeouts instead of 2");
    }

    private static Estimated running(String statement) {
        return copying(100).with("sql.statements", 1).with("sql.statements[" + statement + "]", 1);
    }

    private static String text(Judged judged) throws DocumentException {
        String json =
                ReportDocument.of(Result.of(new Report(List.of(judged), false))).json();
        return TerminalReport.render(ReportDocument.read(json).result(), false);
    }
}
