package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.PlatformNotes;
import dev.postage.report.result.Result;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The baseline comes from Linux. Its one line, {@code a}, ran once and had the JDK execute a million instructions. */
final class ScenarioOnPlatformTest {
    private static final String PATHS = "java.nio.file.Path";

    /** A line is its digest, how often it runs, and the JDK's thousands of instructions each time. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            unchanged                              | Windows | java.nio.file.Path | a 1 2210          | 0
            unchanged, however expensive           | Windows | java.nio.file.Path | a 1 30000         | 0
            a harmless new line                    | Windows | java.nio.file.Path | a 1 2210, b 1 10  | 4
            an expensive new line                  | Windows | java.nio.file.Path | a 1 2210, b 1 200 | 3
            a new line on a cheaper platform       | Windows | java.nio.file.Path | a 1 450, b 1 200  | 3
            twice as often at half the price       | Windows | java.nio.file.Path | a 2 450           | 3
            an edit of the line that differs       | Windows | java.nio.file.Path | b 1 2210          | 4
            an edit that no platform explains      | Windows | java.nio.file.Path | b 1 9000          | 3
            an edit that does not use the system   | Windows | java.lang.String   | b 1 1200          | 3
            an update                              | Linux   | java.lang.String   | a 1 1500          | 0
            an update and a harmless new line      | Linux   | java.lang.String   | a 1 1200, b 1 10  | 4
            an update that hardly matters          | Linux   | java.lang.String   | a 1 1020, b 1 10  | 0
            a new line that passes on more data    | Linux   | java.lang.String   | a 1 1500, b 1 10  | 4
            more data than an update explains      | Linux   | java.nio.file.Path | a 1 3000          | 3
            a library that does more for the line  | Windows | org.acme.Parser    | a 1 1200          | 3
            """)
    void tellsThePlatformsGrowthFromTheProgramsOwn(
            String change, String system, String callee, String lines, int exitCode) throws Exception {
        assertThat(ExitCode.of(List.of(judged(callee, cost(moved(system), callee, lines))), false)
                        .code())
                .as(change)
                .isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"1040, 0", "1090, 4", "1870, 4", "9000, 3"})
    void excusesNothingAfterAnEditOfCodeThatNoMessageRuns(int thousands, int exitCode) throws Exception {
        SampleProgram edited = moved("Windows")
                .fingerprint(PlatformChange.PROGRAM_DIGEST, "other")
                // a little use of the system is no excuse for the rest
                .method(PATHS, "of", "()V", counts(0, 0, 0), counts(10, 0, 0));
        Cost now = cost(edited, "java.util.List", "a 1 " + thousands);
        for (Cost cost : List.of(now, now.withLines(LineCosts.NONE))) {
            assertThat(ExitCode.of(List.of(judged("java.util.List", cost)), false)
                            .code())
                    .isEqualTo(exitCode);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 0", "229, 4"})
    void excusesNothingIfTheArgumentsHaveChanged(String arguments, int exitCode) throws Exception {
        SampleProgram before = on("Linux", "17.0.15+6").fingerprint(PlatformChange.ARGUMENTS_DIGEST, "200");
        SampleProgram now = moved("Linux").fingerprint(PlatformChange.ARGUMENTS_DIGEST, arguments);

        Judged judged = Judging.judge(List.of(), cost(before, PATHS, "a 1 1000"))
                .judge(cost(now, PATHS, "a 1 1200"), List.of());

        assertThat(ExitCode.of(List.of(judged), false).code()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"other, 0", "same, 4"})
    void excusesNothingIfTheJdksClassesAreTheSame(String classes, int exitCode) throws Exception {
        SampleProgram before = on("Linux", "17.0.15+6").fingerprint(Fingerprint.JDK_CLASSES, "same");
        SampleProgram now = moved("Linux").fingerprint(Fingerprint.JDK_CLASSES, classes);

        Judged judged = Judging.judge(List.of(), cost(before, PATHS, "a 1 1000"))
                .judge(cost(now, PATHS, "a 1 1200"), List.of());

        assertThat(ExitCode.of(List.of(judged), false).code()).isEqualTo(exitCode);
    }

    @Test
    void blamesOnlyTheNewLine() throws Exception {
        Culprits culprits = Culprits.of(judged(PATHS, cost(moved("Windows"), PATHS, "a 1 2210, b 1 200")));
        assertThat(culprits.lines()).map(LineCost::line).containsExactly(0xb);
        assertThat(culprits.incomplete()).as("the rest may be the platform's").isTrue();
    }

    @Test
    void needsLinesOnlyIfTheJdksCostHasMoved() throws Exception {
        assertThat(ScenarioOnPlatform.needsLines(judged(PATHS, cost(moved("Windows"), PATHS, "a 1 1000"))))
                .isFalse();
        assertThat(ScenarioOnPlatform.needsLines(judged(PATHS, cost(moved("Windows"), PATHS, "a 1 999"))))
                .isTrue();
    }

    @Test
    void aSavedReportSaysWhatWasNotChecked() throws Exception {
        Judged judged = judged(PATHS, cost(moved("Windows").metric("file.writes", 1), PATHS, "a 1 450"));
        Result saved = ReportDocument.read(ReportDocument.of(Result.of(new Report(List.of(judged), false)))
                        .json())
                .result();
        assertThat(String.join("\n", PlatformNotes.notes(saved)))
                .contains("Baseline main comes from another platform (Linux, ")
                .containsPattern("NOT CHECKED.*: file.writes\\.")
                .contains("-550,000.0 instructions");
        Result older = ReportDocument.read(
                        ReportDocument.of(saved).json().replace("otherPlatform", "unknownToOlderReleases"))
                .result();
        assertThat(PlatformNotes.notes(older))
                .containsExactly("Baseline main comes from another platform (Java 17.0.15+6).");
    }

    private static Judged judged(String callee, Cost now) throws Exception {
        return Judging.judge(List.of(), cost(on("Linux", "17.0.15+6"), callee, "a 1 1000"))
                .judge(now, List.of());
    }

    private static SampleProgram moved(String system) {
        return on(system, system.equals("Linux") ? "17.0.16+8" : "17.0.15+6");
    }

    private static SampleProgram on(String system, String version) {
        return Samples.consumer(1, 1, 16)
                .fingerprint(PlatformChange.PROGRAM_DIGEST, "same")
                .fingerprint("os.name", system)
                .fingerprint(Fingerprint.JAVA_VERSION, version);
    }

    private static Cost cost(SampleProgram program, String callee, String lines) throws Exception {
        List<CallTree.Call> calls = new ArrayList<>();
        for (String line : lines.split(", ", -1)) {
            String[] words = line.split(" ", -1);
            Counts own = new Counts(Long.parseLong(words[1]), 0, 0);
            Counts called = own.map(runs -> runs * 1_000 * Long.parseLong(words[2]));
            SourceSite site = new SourceSite("Shop.java", Integer.parseInt(words[0], 16), words[0], callee + "#of");
            calls.add(new CallTree.Call(-1, new MethodKey("Shop", "sell", site.appendTo("()V")), own));
            calls.add(new CallTree.Call(calls.size() - 1, new MethodKey(callee, "of", "()V"), called));
            program.method("Shop", words[0], "()V", counts(0, 0, 0), counts(own.instructions(), 0, 0))
                    .method(callee, words[0], "()V", counts(0, 0, 0), counts(called.instructions(), 0, 0));
        }
        Cost cost = Samples.cost("shop", program);
        CallTree tree = new CallTree(calls)
                .map((method, counts) ->
                        counts.map(value -> value * cost.figures().messages()));
        return cost.withLines(LineCosts.of(tree, Owners.standard()));
    }
}
