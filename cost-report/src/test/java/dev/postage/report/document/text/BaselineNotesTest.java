package dev.postage.report.document.text;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Printed;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BaselineNotesTest {
    private static final SampleProgram RECORDED =
            at(consumer(100, 1, 16), "a").fingerprint("program.at.user", "a").fingerprint("program.at.host", "a");

    private static SampleProgram at(SampleProgram program, String folder) {
        return program.fingerprint("program.at.folder", folder);
    }

    private static String table(SampleProgram program) throws Exception {
        BaselineFile baseline = BaselineFile.of("main", List.of(cost("raw", RECORDED)));
        Judge judge = new Judge(Optional.of(baseline), List.of());
        return TerminalReport.render(
                Result.of(new Report(List.of(judge.judge(cost("raw", program), List.of())), false)), false);
    }

    @Test
    void namesDifferencesInTheEnvironmentOnlyIfTheCostFails() throws Exception {
        SampleProgram elsewhere = at(consumer(9_000, 1, 16), "b")
                .fingerprint("program.at.user", "b")
                .fingerprint("program.at.host", "a");
        assertThat(Printed.unwrapped(table(elsewhere)))
                .contains("raw: the baseline was recorded with a different working directory, a different user name,"
                        + " which can change the cost if the program reads it.\n");
        assertThat(table(at(consumer(101, 1, 16), "b"))).startsWith("Passed").doesNotContain("different");
    }

    @Test
    void isSilentUnlessBothTheCostAndAKnownEnvironmentDiffer() throws Exception {
        assertThat(table(at(consumer(100, 1, 16), "b"))).doesNotContain("recorded with");
        assertThat(table(at(consumer(101, 1, 16), "a"))).doesNotContain("recorded with");
        assertThat(table(consumer(101, 1, 16))).doesNotContain("recorded with");
    }
}
