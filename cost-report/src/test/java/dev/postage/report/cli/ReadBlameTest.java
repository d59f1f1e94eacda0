package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.AcceptedCosts;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Sources;
import dev.postage.report.verdict.accept.AcceptLine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Resources, upgrades and edits of many methods as causes. Each test runs its own method
 * of {@code Cart}.
 */
final class ReadBlameTest extends ReadCommandFixture {
    private static final int TESTS = 11;
    private static final String SETTINGS = "application.yml";

    private List<OwnResource> resources =
            List.of(new OwnResource(SETTINGS, 1), new OwnResource("a b.html", OwnResource.UNREAD));
    private int release = 1;
    private int editedMethods;

    private long bindInstructions = 100;
    private long objects = 2_186;

    @BeforeEach
    void saveBaseline() throws IOException {
        save(10_000);
    }

    @Test
    void readsVersion7() throws IOException {
        Files.writeString(folder.resolve("baselines/main.tests"), Files.readString(STORED.resolve("version-7.tests")));
        check(0, test -> 10_000);
    }

    @ParameterizedTest
    @CsvSource({"2, -1, application.yml", ", -1, application.yml", "1, 5, new.sql"})
    void anEditedDeletedOrAddedResourceFailsUntilItIsAccepted(Integer settings, int added, String cause)
            throws Exception {
        resources = Stream.concat(
                        Stream.ofNullable(settings).map(digest -> new OwnResource(SETTINGS, digest)),
                        Stream.of(new OwnResource("new.sql", added)))
                .toList();

        assertThat(check(3, test -> 15_000)).contains(cause + " has changed, and 11 tests");
        assertThat(offered()).containsExactly(cause + " +56%");
        assertThat(after(cause + " +56%").exitCode()).isZero();
    }

    @Test
    void aResourceThatOnlyOneSideReadIsNoChange() throws IOException {
        resources = List.of(new OwnResource(SETTINGS, OwnResource.UNREAD), new OwnResource("a b.html", 7));
        check(0, test -> 90_000);
    }

    @Test
    void aChangedResourceDoesNotExplainSmallGrowth() throws IOException {
        editSettings(2);
        check(0, test -> 11_000, "--strict");
    }

    @Test
    void aBaselineWithoutResourcesGivesNoVerdictUntilItIsSavedAgain() throws IOException {
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                text("baselines/main.tests").replace("version 10", "version 6").replaceAll("(?m)^resource.*\n", ""));
        editSettings(2);

        assertThat(check(4, test -> 90_000))
                .startsWith("No verdict: the baseline is too old to show all growth")
                .containsOnlyOnce("again")
                .contains("lacks the list of resources");
        save(90_000);
        check(0, test -> 90_000);
    }

    @Test
    void aSavedImprovementCannotBeRevertedUnnoticed() throws IOException {
        editSettings(2);
        save(5_000);
        editSettings(1);
        check(3, test -> 10_000);
    }

    @Test
    void theJarWhoseCodeGrewLeadsItsFamilyAndAnyOfThemAcceptsIt() throws Exception {
        release = 2;
        bindInstructions = 900;

        assertThat(check(3, test -> 15_000))
                .contains("json-bind-2.0.jar has changed", "Upgraded with it: json-api-2.0.jar");
        assertThat(offered()).containsExactly("json-bind-2.0.jar +56%");
        assertThat(after("json-bind-2.0.jar +56%").exitCode()).isZero();
        assertThat(after("json-api-2.0.jar +56%").exitCode()).isZero();
        assertThat(after("json-api-2.0.jar +20%").exitCode()).isEqualTo(3);
        assertThat(after("xml-api-2.0.jar +56%").exitCode()).isEqualTo(3);
    }

    @Test
    void oneLineAcceptsAnEditOfManyMethodsButNoFurtherMethod() throws Exception {
        editedMethods = 10;
        check(3, test -> test < editedMethods ? 15_000 : 10_000);
        String line = "Cart#m0, #m1, #m2, #m3, #m4, #m5, #m6, #m7, #m8, #m9 +56%";
        assertThat(offered()).containsExactly(line);
        assertThat(TerminalReport.render(after(line), false))
                .containsOnlyOnce("is within")
                .contains("with 9 related changes");
        assertThat(after(line).exitCode()).isZero();

        editedMethods = 11;
        check(3, test -> 15_000);
        assertThat(after(line).exitCode()).isEqualTo(3);
        assertThat(offered(line)).containsExactly("Cart#m10 +56%");
    }

    @Test
    void aFractionOfAnObjectGetsNoNotice() throws IOException {
        editedMethods = 1;
        objects++;
        assertThat(check(0, test -> 10_000)).doesNotContain("Notices", "218.6 ->");
        check(3, test -> 10_000, "--strict");
        objects += 100;
        assertThat(check(0, test -> 10_000)).contains("Notices");
    }

    private void editSettings(int digest) {
        resources = List.of(new OwnResource(SETTINGS, digest));
    }

    private List<String> offered(String... given) throws Exception {
        return TerminalReport.render(after(given), false)
                .lines()
                .filter(line -> line.contains("Postage-Accept: "))
                .map(line -> line.replace("Postage-Accept:", "").strip())
                .toList();
    }

    private Result after(String... given) throws Exception {
        List<AcceptLine> lines = Stream.of(given)
                .map(line ->
                        AcceptLine.parse("abc1234", "Postage-Accept: " + line).orElseThrow())
                .toList();
        return ReportDocument.read(ReportDocument.of(new AcceptedCosts(
                                        Draft.of(ReportDocument.read(text("x.json"))
                                                .result()),
                                        lines)
                                .accepted()
                                .finish())
                        .json())
                .result();
    }

    private void save(long instructions) throws IOException {
        counts(test -> instructions);
        saveMain("suite.counts");
    }

    private String check(int exitCode, IntToLongFunction instructions, String... options) throws IOException {
        counts(instructions);
        return read(
                        exitCode,
                        Stream.concat(
                                        Stream.of("suite.counts", "--baseline", "main", "--json", "x.json"),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .out();
    }

    private void counts(IntToLongFunction instructions) throws IOException {
        List<CodeCounts.Unit> units = new ArrayList<>(List.of(jar("json-api"), jar("json-bind")));
        List<PointCounts> tests = new ArrayList<>();
        List<CodeCounts.Point> details = new ArrayList<>();
        StringBuilder cart = new StringBuilder("class Cart { Object kept;");
        for (int test = 0; test < TESTS; test++) {
            cart.append("\nvoid m" + test + "() { kept = " + (test < editedMethods ? "\"a\".split(\"a+\")" : "\"a\"")
                    + "; }");
            units.add(new CodeCounts.Method(new MethodName("Cart", "m" + test, "()V")));
            Cost one = new Cost(instructions.applyAsLong(test), 218, 0);
            Cost ten = new Cost(10 * one.instructions(), objects, 0);
            tests.add(new PointCounts(
                    "CartTest", new MethodName("CartTest", "t" + test, "()V"), 11, 0, one, ten, one, one));
            details.add(new CodeCounts.Point(
                    NONE, NONE, List.of(use(0, 2_000 + release), use(1, bindInstructions), use(2 + test, 3)), 0, ""));
        }
        byte[] compiled = Sources.classFiles(folder, "Cart", cart + "}", "--release", "17")
                .get(0);
        CodeCounts code = new CodeCounts(List.of(new CodeCounts.ClassFile(false, compiled)), units, details)
                .withResources(Optional.of(resources));
        CountsWriter.write(CartCountsFile.file(tests, code), folder.resolve("suite.counts"));
    }

    private CodeCounts.Unit jar(String artifact) {
        return new CodeCounts.Library(artifact + "-" + release + ".0.jar", release);
    }

    private static CodeCounts.Use use(int unit, long instructions) {
        return new CodeCounts.Use(unit, instructions, 0, 0);
    }
}
