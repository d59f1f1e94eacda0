package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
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

    @ParameterizedTest
    @CsvSource({"parse save encode, Shop#store", "parse store, org.apache.Codec#encode"})
    void aCommittedBaselineKnowsTheMethodsOfLibrariesToo(String methodsNow, String lost, @TempDir Path folder)
            throws Exception {
        String inside = "Shop#parse Shop#store org.apache.Codec#encode";
        Path saved = new Baselines(folder.resolve("saved"))
                .write(BaselineFile.of("main", List.of(cost(inside, "parse store encode"))));
        Path clone = Files.createDirectory(folder.resolve("clone"));
        Files.copy(saved, clone.resolve("main.txt"));
        Judge judge = new Judge(Optional.of(new Baselines(clone).read("main")), List.of());

        assertThat(judge.judge(cost(inside, methodsNow), List.of()).verdict().obstacles())
                .containsExactly(new Obstacle.SkippedMethods(List.of(lost)));
    }

    private static Cost cost(String inside, String methods) throws Exception {
        SampleProgram program = new SampleProgram().fingerprint(Fingerprint.INSIDE, inside);
        for (String name : methods.split(" ", -1)) {
            String type = name.equals("encode") ? "org.apache.Codec" : "Shop";
            program.method(type, name, "()V", Samples.counts(0, 0, 0), Samples.counts(1_000, 0, 0));
        }
        return Samples.cost("shop", program);
    }
}
