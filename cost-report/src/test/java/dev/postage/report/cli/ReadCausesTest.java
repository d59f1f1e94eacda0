package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * When growth fails against a baseline, and which change gets the blame if the counts have no costs of methods. Forty tests run {@code Cart.add},
 * and ten also {@code pay}.
 */
final class ReadCausesTest extends ReadCommandFixture {
    private static final String CART = """
            class Cart {
              static Object kept;
              static void add() { kept = "added"; }
              static void pay() {
                kept = "paid";
              }
            }
            """;
    private static final int TESTS = 40;
    private static final int PAYING = 10;

    private static List<byte[]> original;
    private static List<byte[]> reworded;
    private static List<byte[]> rewordedAndSlower;

    @BeforeAll
    static void compile(@TempDir Path scratch) throws IOException {
        String harmless = CART.replace("added", "put in");
        original = Sources.classFiles(scratch, "Cart", CART);
        reworded = Sources.classFiles(scratch, "Cart", harmless);
        rewordedAndSlower = Sources.classFiles(scratch, "Cart", harmless.replace("\"paid\"", "\"paid\".split(\"a+\")"));
    }

    @BeforeEach
    void saveBaseline() throws IOException {
        counts(original, TESTS, test -> 1_000, 0);
        saveMain("suite.counts", "--strict");
    }

    /** @param own the instructions of each test, by its number, without {@code oneTime} */
    private void counts(List<byte[]> classes, int tests, IntToLongFunction own, long oneTime) throws IOException {
        counts(classes, tests, own, oneTime, test -> 3);
    }

    /** @param self the instructions of each method of the cart in each test */
    private void counts(List<byte[]> classes, int tests, IntToLongFunction own, long oneTime, IntToLongFunction self)
            throws IOException {
        List<PointCounts> rows = new ArrayList<>();
        List<CodeCounts.Point> details = new ArrayList<>();
        for (int test = 0; test < tests; test++) {
            rows.add(once("test" + test, "()V", own.applyAsLong(test) + oneTime));
            long instructions = self.applyAsLong(test);
            List<CodeCounts.Use> uses = IntStream.range(0, test < PAYING ? 2 : 1)
                    .mapToObj(unit -> new CodeCounts.Use(unit, instructions, 0, 0))
                    .toList();
            details.add(new CodeCounts.Point(new Cost(oneTime, 0, 0), NONE, uses, 0, ""));
        }
        CodeCounts code = new CodeCounts(
                classes.stream()
                        .map(file -> new CodeCounts.ClassFile(false, file))
                        .toList(),
                List.of(method("add"), method("pay")),
                details);
        CountsWriter.write(CartCountsFile.file(rows, code), folder.resolve("suite.counts"));
    }

    private static CodeCounts.Unit method(String name) {
        return new CodeCounts.Method(new MethodName("Cart", name, "()V"));
    }

    private String check(int exitCode, String... options) {
        List<String> words = new ArrayList<>(List.of("suite.counts", "--baseline", "main"));
        words.addAll(List.of(options));
        return read(exitCode, words.toArray(String[]::new)).out();
    }

    @Test
    void oneTimeWorkBreaksOnlyFixedLimitsAndThoseOnColdRuns() throws IOException {
        counts(reworded, TESTS, test -> 1_000, 90_000);

        assertThat(check(0, "--limit", "*:instructions<=+0%"))
                .contains("same")
                .doesNotContain("Growth that", "Notices");
        check(3, "--limit", "*:cold.instructions<=+5%");
        check(3, "--limit", "*:instructions<=1000");
    }

    @Test
    void oneCauseInManyModulesFitsOnOneScreen() throws IOException {
        counts(reworded, TESTS, test -> 9_000, 0);
        check(3, "--json", "x.json");

        String out = run(3, "merge", "a=x.json", "b=x.json", "c=x.json", "d=x.json", "e=x.json")
                .out();

        assertThat(out)
                .containsOnlyOnce("has changed, and")
                .containsOnlyOnce("If this cost is intended")
                .contains("in 5 suites");
        assertThat(out.lines()).hasSizeLessThanOrEqualTo(25);
    }

    @Test
    void aComparisonOfCommitsAsksForNoBaseline() throws Exception {
        counts(reworded, TESTS, test -> 9_000, 0);
        check(3, "--json", "x.json");
        Result commits = Draft.of(Result.merged(
                        Map.of("app", ReportDocument.read(text("x.json")).result())))
                .with(Differences.of(List.of(), List.of()))
                .finish();
        Files.writeString(
                folder.resolve("result.json"), ReportDocument.of(commits).json());

        String out = run(3, "merge", "result.json", "--junit-xml", "x.xml").out();

        assertThat(List.of(out, text("x.xml")))
                .allSatisfy(report ->
                        assertThat(report).contains("--limit '*:instructions").doesNotContain("save the baseline"));
        check(
                0,
                out.lines()
                        .filter(line -> line.contains("--limit"))
                        .findFirst()
                        .orElseThrow()
                        .strip()
                        .replace("'", "")
                        .split(" "));
    }

    @Test
    void growthOfUnchangedCodeIsReportedAndBreaksOnlyTheUsersLimits() throws IOException {
        counts(original, TESTS, test -> 2_000, 0);

        assertThat(check(0))
                .contains(
                        "Grew without failing, because none of the code that it ran has changed:",
                        "-> 2,000)",
                        "and 37 more");
        check(3, "--limit", "*:instructions<=+5%");
    }

    @Test
    void ofTwoChangesTheOneWhoseTestsGrewIsTheCause() throws IOException {
        counts(rewordedAndSlower, TESTS, test -> test < PAYING ? 4_000 + 100 * test : 1_000, 0);

        String out = check(3, "--json", "result.json");

        Golden.matches("cli/read-causes.txt", out.substring(out.indexOf("Broken limits")));
        JsonNode causes = new JsonMapper().readTree(text("result.json")).path("causes");
        assertThat(causes).hasSize(1);
        assertThat(causes.at("/0/code"))
                .hasToString("{\"kind\":\"changed\",\"class\":\"Cart\",\"method\":\"pay\",\"descriptor\":\"()V\","
                        + "\"file\":\"Cart.java\",\"line\":5}");
        assertThat(run(3, "merge", "result.json").out()).contains("Cart.pay(Cart.java:5)");
    }

    @Test
    void aChangeThatOnlyOtherTestsRanFailsATestThatReadsItsState() throws IOException {
        String source = CART.replace("kept = \"added\"", "kept.toString()");
        counts(Sources.classFiles(folder, "Cart", source), TESTS, test -> 1_000, 0);
        saveMain("suite.counts", "--strict");

        List<byte[]> edited = Sources.classFiles(folder, "Cart", source.replace("paid", "due"));
        counts(edited, TESTS, test -> test == 20 ? 12_000 : 1_000, 0);

        assertThat(check(3)).contains("Cart.pay(Cart.java:5) has changed, and 1 test");
    }

    @Test
    void aChangedDeclarationFailsTheTestsThatUseItsClass() throws IOException {
        List<byte[]> edited = Sources.classFiles(folder, "Cart", "final " + CART);

        counts(edited, TESTS, test -> test == 3 ? 3_200 : 1_000, 0);
        assertThat(check(3)).contains("Cart(Cart.java) has changed, and 1 test that may depend on it costs more");
    }

    @Test
    void aDeclarationThatNoTestIsSeenToUseFailsOnlyTestsThatDouble() throws IOException {
        Files.delete(folder.resolve("baselines/main.tests"));
        String source = CART + "@interface Batch { int size() default 50; }";
        counts(Sources.classFiles(folder, "Cart", source), TESTS, test -> 1_000, 0);
        saveMain("suite.counts", "--strict");

        counts(
                Sources.classFiles(folder, "Cart", source.replace("50", "1")),
                TESTS,
                test -> test == 3 ? 3_100 : 1_900,
                0);

        assertThat(check(3, "--verbose")).contains("Batch(Cart.java) has changed, and 1 test");
    }

    @Test
    void codeThatTheBaselineLacksIsNotCalledUnchanged() throws IOException {
        Files.delete(folder.resolve("baselines/main.tests"));
        counts(Sources.classFiles(folder, "Other", "class Other {}"), TESTS, test -> 1_000, 0);
        saveMain("suite.counts", "--strict");
        counts(original, TESTS, test -> 2_000, 0);

        assertThat(check(0)).contains("it ran code that the baseline does not list");
    }

    @Test
    void theDigestsOfRelease03a0c88StillTellUnchangedCodeFromChanged() throws IOException {
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                Files.readString(Path.of("src/test/resources/suite/03a0c88-cart.tests")));

        counts(original, 1, test -> 90_000, 0);
        assertThat(check(0)).contains("none of the code that it ran has changed");
        counts(reworded, 1, test -> 90_000, 0);
        check(3);
    }

    @Test
    void aSingleTestThatGrowsFailsIfNothingElseHasMoved() throws IOException {
        counts(rewordedAndSlower, TESTS, test -> test == 3 ? 1_500 : 1_000, 0);

        assertThat(check(3)).contains("Cart.pay(Cart.java:5) has changed, and 1 test");
    }

    @Test
    void theBaselineHasEachDigestOnce() throws IOException {
        String saved = text("baselines/main.tests");

        Golden.matches("cli/read-baseline-code.txt", saved.substring(0, saved.indexOf("scenario shop.CartTest.test1")));
        Files.writeString(folder.resolve("baselines/main.tests"), saved.replaceFirst(" pay \\w+", " pay x"));
        assertThat(read(1, "suite.counts", "--baseline", "main").err()).contains("'x' is not a digest");
    }

    @Test
    void aBaselineWithoutOneTimeWorkFailsOnlyOwnCostsAboveItsTotals() throws IOException {
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                text("baselines/main.tests").replaceAll(" \\| one-time .*", ""));
        counts(original, TESTS, test -> 1_000, 500);

        assertThat(check(4)).contains("Baseline main lacks the cost of class loading");

        counts(original, TESTS, test -> 1_500, 500);
        assertThat(check(3)).contains("+50.0 %");
    }
}
