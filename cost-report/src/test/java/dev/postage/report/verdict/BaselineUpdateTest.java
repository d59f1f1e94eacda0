package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BaselineUpdateTest {
    @Test
    void aNewScenarioHasNoEarlierNumbers() throws RunException {
        Cost added = Samples.cost("added", program(1_000));

        assertThat(BaselineUpdate.of(baseline(), added))
                .isEqualTo(new BaselineUpdate("added", Optional.empty(), added.figures()));
    }

    @Test
    void separatesTheGrowthOfTheJdkFromThatOfTheProgram() throws RunException {
        SampleProgram grown = program(1_500)
                .method("java.util.HashMap", "resize", "()V", Samples.counts(0, 0, 0), Samples.counts(70, 1, 32));

        BaselineUpdate.Earlier earlier = earlier(Samples.cost("raw", grown));

        assertThat(earlier.figures())
                .isEqualTo(Samples.cost("raw", program(1_000)).figures());
        assertThat(earlier.jdk()).isEqualTo(new Counts(70_000, 1_000, 32_000));
        assertThat(earlier.changes()).isPresent();
        assertThat(earlier.conditions()).isEmpty();
    }

    @Test
    void listsChangedConditionsExceptThoseThatDescribeTheProgram() throws RunException {
        SampleProgram upgraded = program(1_000)
                .fingerprint("java.runtime.version", "21.0.7+6")
                .fingerprint(StoredMetadata.DATE, "2025-01-01");

        assertThat(earlier(Samples.cost("raw", upgraded)).conditions())
                .containsExactly(new Fingerprint.Difference(
                        "java.runtime.version", Optional.of("17.0.15+6"), Optional.of("21.0.7+6")));
    }

    @Test
    void doesNotCompareMethodsOverDifferentNumbersOfMessages() throws RunException {
        Cost shorter = Samples.proved("raw", Samples.runs(program(1_000), ThreadFilter.standard(), 1, 500, 1_000));

        BaselineUpdate.Earlier earlier = earlier(shorter);

        assertThat(earlier.changes()).isEmpty();
        assertThat(earlier.jdk()).isEqualTo(Counts.ZERO);
    }

    private static BaselineUpdate.Earlier earlier(Cost now) throws RunException {
        return BaselineUpdate.of(baseline(), now).before().orElseThrow();
    }

    private static BaselineFile baseline() throws RunException {
        return BaselineFile.of("main", List.of(Samples.cost("raw", program(1_000))));
    }

    private static SampleProgram program(long instructions) {
        return Samples.consumer(instructions, 1, 16);
    }
}
