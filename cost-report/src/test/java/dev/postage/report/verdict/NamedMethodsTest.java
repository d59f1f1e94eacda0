package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedMethodsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            both still run         | Shop#parse Shop#store           | parse store |
            one is renamed         | Shop#parse Shop#store           | parse save  | Shop#store
            it has a descriptor    | Shop#parse Shop#store()V        | parse save  | Shop#store()V
            both names are listed  | Shop#parse Shop#save Shop#store | parse save  |
            one has never run      | Shop#parse Shop#rare Shop#store | parse store |
            one replaces two       | Shop#parse Shop#save Shop#store | save        | Shop#parse Shop#store
            """)
    void aNamedMethodThatStopsRunningLeavesNoVerdict(String story, String inside, String methodsNow, String lost)
            throws Exception {
        Cost before = cost(inside, "parse store");
        Judge judge = new Judge(Optional.of(BaselineFile.of("main", List.of(before))), List.of());

        assertThat(judge.judge(cost(inside, methodsNow), List.of()).verdict().obstacles())
                .as(story)
                .isEqualTo(
                        lost == null ? List.of() : List.of(new Obstacle.SkippedMethods(List.of(lost.split(" ", -1)))));
    }

    private static Cost cost(String inside, String methods) throws Exception {
        SampleProgram program = new SampleProgram().fingerprint(Fingerprint.INSIDE, inside);
        for (String name : methods.split(" ", -1)) {
            program.method("Shop", name, "()V", Samples.counts(0, 0, 0), Samples.counts(1_000, 0, 0));
        }
        return Samples.cost("shop", program);
    }
}
