package dev.postage.report.baseline;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline states which metrics were measured and which default limits apply. */
final class MetricsAndLimitsTest {
    private static final String TODAY = "limits instructions<=+5% objects<=+2% bytes<=+10%+256";
    private static final String CALLS = "calls(a.B.C#<init>)";
    private static final String ENTRIES = """
            baseline-version 4
            columns instructions blocks bytes

            scenario called
              messages 10
              steady 7 1 16 calls(a.B.C#<init>)=1.5
              method a.B d ()V 3 0 0
              method a.B$C <init> ()V 4 1 16 calls(a.B.C#<init>)=1.5
              metrics calls(a.B.C#<init>)
              limits calls(a.B.C#<init>)<=+0%+0.5

            scenario never called
              messages 10
              steady 3 0 0
              metrics calls(a.B.C#<init>)

            scenario not measured
              messages 10
              steady 3 0 0

            all scenarios
              limits instructions<=+5%
            """;

    @TempDir
    private Path folder;

    @Test
    void aMetricThatIsZeroDiffersFromOneThatWasNotMeasured() throws Exception {
        SortedMap<String, Recorded> entries = BaselineReader.read("main.txt", ENTRIES);

        assertThat(entries.get("called").figures().steady().extra()).isEqualTo(Map.of(CALLS, 15L));
        assertThat(entries.get("never called").figures().metrics()).isEqualTo(MetricId.standardAnd(List.of(CALLS)));
        assertThat(entries.get("not measured").figures().metrics()).isEqualTo(MetricId.standard());
        assertThat(BaselineWriter.text(entries)).endsWith(ENTRIES);
    }

    @Test
    void numbersWhoseHeadingWasLostAreAnError() {
        assertThatExceptionOfType(BaselineFormatException.class)
                .isThrownBy(() -> BaselineReader.read("main.txt", ENTRIES.replace("scenario called\n", "")))
                .withMessageContainingAll("4", "must follow a 'scenario NAME' line");
    }

    @Test
    void aMetricThatTheBaselineLimitsIsRequested() throws Exception {
        BaselineFile file = new BaselineFile("main", true, BaselineReader.read("main.txt", ENTRIES));
        assertThat(new Judge(Optional.of(file), List.of()).requestedMetrics("called"))
                .containsExactly(CALLS);
    }

    @Test
    void numbersAreReadByTheNamesOfTheirColumns() throws Exception {
        String swapped = ENTRIES.replace("instructions blocks bytes", "bytes instructions blocks");

        assertThat(BaselineReader.read("main.txt", swapped)
                        .get("not measured")
                        .figures()
                        .steady())
                .isEqualTo(new Counts(0, 0, 30));
    }

    @Test
    void renewingAddsAndDropsMetricsEvenIfTheCostIsTheSame() throws Exception {
        SortedMap<String, Recorded> entries = BaselineReader.read("main.txt", ENTRIES);
        Recorded zero = entries.get("never called");
        Recorded absent = entries.get("not measured");

        assertThat(new EntryUpdate(absent, zero).merged()).isEqualTo(zero);
        assertThat(new EntryUpdate(zero, absent).merged()).isEqualTo(absent);
    }

    @Test
    void usesTheSavedLimitsRatherThanTheCurrentDefaults() throws Exception {
        Baselines baselines = savedWith("limits objects<=+50% bytes<=+0%");

        assertThat(verdict(baselines, 90_000, 2, 16)).isInstanceOf(Verdict.Pass.class);
        assertThat(verdict(baselines, 1, 1, 24))
                .isInstanceOfSatisfying(
                        Verdict.Breach.class,
                        breach -> assertThat(breach.broken())
                                .extracting(check -> check.limit().measure().label())
                                .containsExactly("bytes"));
    }

    @Test
    void onlyTheRenewedScenarioGetsTheCurrentDefaults() throws Exception {
        Baselines baselines = savedWith("limits instructions<=+9% objects<=+2%");

        Path file = baselines.write(BaselineFile.of("main", List.of(cost("other", consumer(1, 1, 16))))
                .keeping(baselines.read("main")));

        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.matches(".*(scenario|limits).*"))
                .containsExactly(
                        "scenario other",
                        "  limits instructions<=+5% bytes<=+10%+256",
                        "scenario raw",
                        "  limits instructions<=+9%",
                        "all scenarios",
                        "  limits objects<=+2%");
    }

    /** Two scenarios, as a release with other default limits would have saved them. */
    private Baselines savedWith(String limits) throws Exception {
        Baselines baselines = new Baselines(folder);
        Path file = baselines.write(BaselineFile.of(
                "main", List.of(cost("raw", consumer(1, 1, 16)), cost("other", consumer(1, 1, 16)))));
        assertThat(file).content().containsOnlyOnce(TODAY);
        Files.writeString(file, Files.readString(file).replace(TODAY, limits));
        return baselines;
    }

    private static Verdict verdict(Baselines baselines, long instructions, long objects, long bytes) throws Exception {
        return new Judge(Optional.of(baselines.read("main")), List.of())
                .judge(cost("raw", consumer(instructions, objects, bytes)), List.of())
                .verdict();
    }
}
