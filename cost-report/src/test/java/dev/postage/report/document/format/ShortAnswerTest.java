package dev.postage.report.document.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.MeasuredPlaces;
import dev.postage.report.result.Note;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.accept.Acceptance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a reviewer gets to read about two commits of a project with 300 tests. */
final class ShortAnswerTest {
    private static final int TESTS = 300;

    private static final String SUITE = """
            {"schema": 1, "exitCode": %d, "unit": "instructions outside intrinsics", "jvms": 1, "conditions": {},
             "points": [%s], "limits": [%s], "causes": [%s], "baseline": {"name": "main", "obstacles": {}},
             "failedClasses": [], "unfinishedFiles": [], "account": {"conclusive": true, "required": false,
             "notChecked": [{"name": "shop.TillTest.t0", "descriptor": "()V", "reason": "new"}], "changedMethods": [%s]}}
            """;

    private static final String TEST = """
            {"name": "shop.TillTest.t#", "class": "shop.TillTest", "method": "t#", "descriptor": "()V", "endedByException": 0,
             "first": {"runs": 1, "total": COST, "lowest": COST, "highest": COST}}
            """.replace("COST", "{\"instructions\": 100, \"blocks\": 100, \"bytes\": 100}");

    private static final String LIMIT = """
            {"name": "shop.TillTest.t#", "descriptor": "()V", "measure": "%s", "outcome": "%s",
             "actual": {"difference": %d, "messages": 1}, "baseline": ONE, "allowed": ONE}
            """.replace("ONE", "{\"difference\": 100, \"messages\": 1}");

    private static final String CODE = """
            {"kind": "%s", "class": "%s", "method": "%s", "descriptor": "%s", "file": "Till.java", "line": 3}
            """;

    private final List<ChangedMethod> methods = new ArrayList<>();
    private final List<String> account = new ArrayList<>();
    private List<ChangedMethod.Remedy> advice = List.of();
    private Optional<Acceptance> acceptance = Optional.empty();
    private String moreLimits = "";

    @Test
    void passesANewMethodWithItsTest() throws Exception {
        change(CodeChange.Kind.ADDED, "shop.Till", "doubled", "()V", Optional.empty(), 5);

        assertThat(TerminalReport.render(report(false), false)).isEqualTo("""
                Nothing compared: the changed method has only new tests. You can merge, with nothing to do.

                changed method             calls  instructions/call  objects/call  method's total
                Till.doubled(Till.java:7)      1                  5             0             new  only new tests run it

                300 tests: 299 pass, 1 new; 1 changed method: 1 new (exit code 0)
                """);
        assertThat(MarkdownReport.render(report(false))).isEqualTo("""
                ### \u2139\ufe0f Nothing compared: the changed method has only new tests

                You can merge, with nothing to do.<br><sub>Postage, 300 tests: 299 pass, 1 new; 1 changed method: 1 new</sub>

                | changed method | calls | instructions/call | objects/call | method's total |
                | :-- | --: | --: | --: | --: |
                | `Till.doubled(Till.java:7)`<br>only new tests run it | 1 | 5 | 0 | new |
                """);
    }

    @Test
    void countsLambdasAsPartOfTheirMethod() throws Exception {
        change(CodeChange.Kind.ADDED, "shop.Till", "clean", "()V", Optional.empty(), 5);
        change(CodeChange.Kind.ADDED, "shop.Till", "<init>", "()V", Optional.empty(), 5);
        for (String lambda : List.of("lambda$clean$0", "lambda$clean$1", "lambda$new$2", "clean$lambda$3")) {
            account.add("{\"checked\": false, \"measured\": true, \"code\": "
                    + CODE.formatted("added", "shop.Till", lambda, "()V") + "}");
        }

        assertThat(TerminalReport.render(report(false), false))
                .contains("; 2 changed methods: 2 new (exit code 0)")
                .doesNotContain("NOT CHECKED", "lambda");
    }

    @Test
    void namesALambdaThatNoTestRanInTheRowOfItsMethod() throws Exception {
        change(CodeChange.Kind.CHANGED, "shop.Till", "clean", "()V", Optional.of(100L), 100);
        unchecked("lambda$clean$0");
        unchecked("lambda$clean$1");

        assertThat(TerminalReport.render(report(false), false))
                .contains("the changed method has a lambda with no test.", "same  lambda in line 3: no test runs it")
                .contains("; 1 changed method: 1 not checked")
                .containsOnlyOnce("Till.clean")
                .doesNotContain("Nothing compared", "lambda$");
    }

    @Test
    void listsBoilerplateAfterTheOtherUncheckedMethods() throws Exception {
        List.of("equals", "hashCode", "toString", "checkOut").forEach(this::unchecked);

        assertThat(TerminalReport.render(report(false), false)).containsSubsequence("Till.checkOut", "Till.equals");
    }

    @Test
    void saysThatAChangeOutsideTheMainCodeLeavesNothingToCheck() throws Exception {
        List<Note> notes = List.of(new Note(Note.Topic.SAME_MAIN_CODE, "The main code is the same.", true));
        JarChange jar = new JarChange("codec", Optional.of("1.0"), Optional.of("1.1"), true);

        assertThat(TerminalReport.render(
                        Draft.of(report(false))
                                .with(Differences.of(List.of(), List.of()).withNotes(notes))
                                .finish(),
                        false))
                .contains("Your change does not touch the main code, so there was nothing in it to check.")
                .startsWith("Passed: no compared test has become too expensive.");
        assertThat(TerminalReport.render(
                        Draft.of(report(false))
                                .with(Differences.of(List.of(jar), List.of()).withNotes(notes))
                                .finish(),
                        false))
                .contains("The libraries that it changes were checked as far as 299 tests use them.");
    }

    @Test
    void doesNotAskForATestIfSomeDidNotRun() throws Exception {
        unchecked("checkOut");
        Differences differences = Differences.of(List.of(), List.of())
                .withNotes(List.of(new Note(Note.Topic.TESTS_NOT_RUN, "Some tests did not run.", false)));

        assertThat(TerminalReport.render(
                        Draft.of(report(false)).with(differences).finish(), false))
                .contains("no test that ran calls it", "To check more, run the other tests too.")
                .doesNotContain("add tests");
    }

    @Test
    void dropsNoNoteToKeepAPassShort() throws Exception {
        List<String> notes = IntStream.range(0, 4)
                .mapToObj(test -> "NOT CHECKED: test " + test + " fails." + " It says so at length.".repeat(6))
                .toList();

        assertThat(TerminalReport.render(
                        Draft.of(report(false))
                                .with(Differences.of(List.of(), notes))
                                .finish(),
                        false))
                .contains("test 0 fails", "test 3 fails");
    }

    @Test
    void givesTheSameAdviceOnce() throws Exception {
        for (int line = 1; line <= 5; line++) {
            advice = List.of(new ChangedMethod.Remedy("regex", line, "Compiles a pattern.", "Keep it."));
            change(CodeChange.Kind.ADDED, "shop.Till", "check" + line, "()V", Optional.empty(), 5);
        }

        assertThat(TerminalReport.render(report(false), false))
                .containsOnlyOnce("Keep it.")
                .contains("Till.java:1, Till.java:2, Till.java:3 and 2 more lines: Compiles a pattern.");
    }

    @Test
    void saysWhatGrewIfTheRowOfAFailingMethodCannot() throws Exception {
        acceptance = Optional.of(new Acceptance(
                "shop.Till#add",
                false,
                "+900%",
                Optional.empty(),
                new Acceptance.Growth("shop.TillTest.t1", Metric.BYTES, new Amount(100, 1), new Amount(900, 1)),
                Optional.empty()));
        change(CodeChange.Kind.CHANGED, "shop.Till", "add", "(I)V", Optional.of(100L), 100);

        assertThat(TerminalReport.render(report(true), false)).containsPattern("Till.add.* same +FAIL \\(bytes\\)\n");
    }

    @Test
    void theEvidenceShowsEachMetricBeforeItRepeatsOne() throws Exception {
        change(CodeChange.Kind.CHANGED, "shop.Till", "add", "(I)V", Optional.of(100L), 150);
        moreLimits = "," + LIMIT.formatted("bytes", "broken", 200);

        assertThat(MarkdownReport.render(report(true))).contains("| objects |", "| instructions |", "| bytes |");
    }

    @Test
    void manyHarmlessMethodsStillGetAShortAnswer() throws Exception {
        for (int i = 0; i < 60; i++) {
            change(CodeChange.Kind.CHANGED, "shop.Till", "method" + i, "()V", Optional.of(100L), 90);
        }
        unchecked("unused");
        String text = TerminalReport.render(report(false), false);
        String comment = MarkdownReport.render(report(false));

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(10);
        assertThat(text)
                .contains(
                        "more changed methods",
                        "Checked 60 of 61 changed methods; the other has no test.",
                        "For details");
        assertThat(comment.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(2_000);
        assertThat(comment)
                .contains("Till.method0", "which `--verbose` and the HTML page list", "60 checked, 1 not checked");
    }

    @Test
    void aFailureLeadsWithItsWorstGrowthAndHasOneLineForItsCause() throws Exception {
        change(CodeChange.Kind.CHANGED, "shop.Till", "add", "(I)V", Optional.of(100L), 150);
        change(CodeChange.Kind.CHANGED, "shop.Till", "add", "(J)V", Optional.of(100L), 100);
        change(CodeChange.Kind.CHANGED, "shop.Till$24", "read", "()V", Optional.of(100L), 100);
        String comment = MarkdownReport.render(report(true));

        assertThat(comment.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(6_000);
        assertThat(comment)
                .containsSubsequence(
                        "at worst 9 times the objects",
                        "`shop.Till.add(Till.java:7)` has changed",
                        "`Till.add(int):7`",
                        "`Till.add(long):7`",
                        "`read(Till.java:7)`")
                .doesNotContain("Till.java:3", "$24", "t299");
    }

    @Test
    void aFewTestsAreTheEvidenceForACause() throws Exception {
        change(CodeChange.Kind.CHANGED, "shop.Till", "add", "(I)V", Optional.of(100L), 150);
        String comment = MarkdownReport.render(report(true));

        assertThat(comment.lines())
                .filteredOn(line -> line.contains("TillTest"))
                .hasSize(5);
        assertThat(comment)
                .containsPattern("\nand [0-9]+ more broken limits\n")
                .doesNotContain("<details>", "Exit code");
    }

    private void unchecked(String method) {
        account.add("{\"checked\": false, \"reason\": \"no-test\", \"code\": "
                + CODE.formatted("added", "shop.Till", method, "()V") + "}");
    }

    private void change(
            CodeChange.Kind kind, String type, String name, String descriptor, Optional<Long> before, long now) {
        ChangedMethod.Compared cost = new ChangedMethod.Compared(
                "tests",
                before.map(old -> new ChangedMethod.Totals(1, old, 0, 0, 0, 0)),
                new ChangedMethod.Totals(1, now, 0, 0, 0, 0),
                false,
                Optional.empty(),
                false,
                false);
        ChangedCode code = new ChangedCode(
                kind, type, Optional.of(name), Optional.of(descriptor), Optional.of("Till.java"), Optional.of(7));
        methods.add(new ChangedMethod(
                code,
                List.of(cost),
                new ChangedMethod.Doubling(Optional.empty(), false, acceptance),
                List.of(),
                advice,
                Optional.empty()));
        account.add("{\"checked\": " + before.isPresent() + (before.isEmpty() ? ", \"reason\": \"new-tests\"" : "")
                + ", \"code\": "
                + CODE.formatted(kind == CodeChange.Kind.ADDED ? "added" : "changed", type, name, descriptor) + "}");
    }

    private Result report(boolean failing) throws DocumentException {
        String limits = failing
                ? LIMIT.formatted("instructions", "broken", 150) + "," + LIMIT.formatted("blocks", "broken", 900)
                : LIMIT.formatted("instructions", "held", 100);
        String cause = "{\"code\": " + CODE.formatted("changed", "shop.Till", "add", "(I)V")
                + ", \"alternatives\": [], \"tests\": ["
                + forEachTest("{\"name\": \"shop.TillTest.t#\", \"descriptor\": \"()V\"}") + "]}";
        String json = SUITE.formatted(
                failing ? 3 : 0,
                forEachTest(TEST),
                forEachTest(limits + moreLimits),
                failing ? cause : "",
                String.join(",", account));
        return MeasuredPlaces.applyTo(Draft.merging(Map.of(
                                "tests", Draft.of(ReportDocument.read(json).result())))
                        .with(Differences.NONE.withFindings(methods)))
                .finish();
    }

    private static String forEachTest(String json) {
        return IntStream.range(0, TESTS)
                .mapToObj(test -> json.replace("#", Integer.toString(test)))
                .collect(Collectors.joining(","));
    }
}
