package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * What fails the default gate of a baseline, what gets a notice, and which method is named. Every test
 * runs both methods of a cart.
 */
final class ReadGateTest extends ReadCommandFixture {
    private static final String SAME = "kept = null;";
    private static final String HEAVIER = "kept = new Cart();";

    private String weight = "1";

    /** @param self the instructions of {@code fill} and {@code weigh} themselves */
    private record Run(Cost cost, List<Long> self) {}

    private static Run costs(long instructions) {
        return costs(new Cost(instructions, 10, 240));
    }

    private static Run costs(Cost cost) {
        return new Run(cost, List.of(3L, 3L));
    }

    private void counts(String file, String body, Run... tests) throws IOException {
        String source =
                "class Cart { Object kept;\nvoid fill() { " + body + " }\nint weigh() { return " + weight + "; } }";
        List<PointCounts> rows = new ArrayList<>();
        List<CodeCounts.Point> details = new ArrayList<>();
        for (Run test : tests) {
            rows.add(new PointCounts(
                    "T", new MethodName("T", "test" + rows.size(), "()V"), 1, 0, test.cost(), NONE, NONE, NONE));
            details.add(new CodeCounts.Point(
                    NONE,
                    NONE,
                    Stream.of(0, 1)
                            .map(unit -> new CodeCounts.Use(unit, test.self().get(unit), 0, 0))
                            .toList(),
                    0,
                    ""));
        }
        CodeCounts code = new CodeCounts(
                List.of(new CodeCounts.ClassFile(
                        false, Sources.classFiles(folder, "Cart", source).get(0))),
                List.of(
                        new CodeCounts.Method(new MethodName("Cart", "fill", "()V")),
                        new CodeCounts.Method(new MethodName("Cart", "weigh", "()I"))),
                details);
        CountsWriter.write(CartCountsFile.file(rows, code), folder.resolve(file));
    }

    private void save(String body, Run... tests) throws IOException {
        counts("now.counts", body, tests);
        saveMain("now.counts");
    }

    private String check(int exitCode, String... options) {
        return read(
                        exitCode,
                        Stream.concat(Stream.of("now.counts", "--baseline", "main"), Stream.of(options))
                                .toArray(String[]::new))
                .out();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            at the limit,     100000,  130000, 10,  240,    0
            above it,         100000,  130001, 10,  240,    3
            a tiny test,      100,     2100,   110, 100240, 0
            many objects,     100,     100,    111, 240,    3
            large copies,     100,     100,    10,  100241, 3

            """)
    void onlyLargeGrowthFailsUnlessTheGateIsStrict(
            String story, long before, long now, long objects, long bytes, int exitCode) throws IOException {
        save(SAME, costs(before));
        counts("now.counts", HEAVIER, costs(new Cost(now, objects, bytes)));

        assertThat(check(exitCode)).as(story).contains("Cart.fill(Cart.java:2) has changed");
        assertThat(check(3, "--strict")).doesNotContain("notice");
    }

    @Test
    void aNoticeHasItsLineInEveryFormat() throws IOException {
        save(SAME, costs(1_000));
        counts("now.counts", HEAVIER, costs(new Cost(1_000, 11, 256)));

        Golden.matches("cli/read-notice.txt", check(0, "--json", "x.json", "--markdown", "x.md"));
        assertThat(new JsonMapper()
                        .readTree(text("x.json"))
                        .at("/notices/0/code/line")
                        .asInt())
                .isEqualTo(2);
        assertThat(run(0, "merge", "a=x.json", "b=x.json", "-o", "x.html", "--code-quality", "lab.json")
                        .out())
                .containsOnlyOnce("Cart.java:2")
                .contains("2 notices");
        assertThat(text("x.md")).containsSubsequence("Cart.java:2", "<details>");
        assertThat(text("x.html")).contains("Cart.java:2");
        assertThat(text("lab.json")).contains("\"info\"");
        TestConsole github = new TestConsole(folder, Map.of("GITHUB_ACTIONS", "true"));
        assertThat(github.execute("read", "now.counts", "--baseline", "main")).isZero();
        assertThat(github.out()).contains("::notice title=Higher cost in T.test0::Cart.fill(Cart.java:2)");
        check(3, "--limit", "*:objects<=+0%");
    }

    @Test
    void aBaselineRemembersThatItIsStrict() throws IOException {
        counts("now.counts", SAME, costs(1_000));
        saveMain("now.counts", "--strict");
        saveMain("now.counts", "--limit=Skipped.*:objects<=+1%");
        counts("now.counts", HEAVIER, costs(1_100));

        check(3);
        check(0, "--no-strict");
    }

    @Test
    void smallStepsAddUpAlthoughEachIsSaved() throws IOException {
        save(SAME, costs(100_000));
        save(HEAVIER, costs(115_000));
        save(HEAVIER.repeat(2), costs(129_000));
        assertThat(check(0)).doesNotContain("notice");

        counts("now.counts", HEAVIER.repeat(3), costs(131_000));
        assertThat(check(3)).contains("+31.0 %", "Small steps have added up");
        save(HEAVIER.repeat(3), costs(131_000));
        counts("now.counts", HEAVIER.repeat(4), costs(160_000));
        check(0);
    }

    @Test
    void aSecondRunClearsOnlyTheTestsThatKeepTheirLimitsInIt() throws IOException {
        save(SAME, costs(10_000), costs(10_000));
        counts("now.counts", HEAVIER, costs(50_000), costs(50_000));

        counts("again.counts", HEAVIER, costs(10_000), costs(10_000));
        assertThat(check(0, "--rerun", "again.counts")).contains("when it ran again");
        counts("again.counts", HEAVIER, costs(10_000));
        assertThat(check(3, "--rerun", "again.counts")).contains("1 fail");
        counts("again.counts", SAME, costs(10_000), costs(10_000));
        check(1, "--rerun", "again.counts");
    }

    @Test
    void aMethodIsNotBlamedForItsGrowthInTestsThatPass() throws IOException {
        save(SAME, costs(100), costs(1_000_000));
        weight = "2";
        counts("now.counts", HEAVIER, costs(3_000), new Run(costs(1_009_000).cost(), List.of(3L, 6_000L)));

        assertThat(check(3)).contains("Cart.fill(Cart.java:2) has changed");
    }

    @Test
    void theMetricThatGrewMostDecidesWhichMethodIsNamed() throws IOException {
        save(SAME, costs(5_000));
        weight = "toString().getBytes().length";
        counts("now.counts", "kept = this;", new Run(new Cost(8_000, 10, 9_000_000), List.of(3_000L, 3L)));

        assertThat(check(3)).contains("Cart.weigh(Cart.java:3) has changed");
    }

    @Test
    void aNewLoopIsNamedBeforeTheEditedMethodInItsBody() throws IOException {
        save("weigh();", costs(100));
        weight = "2";
        counts(
                "now.counts",
                "while (kept == null) weigh();",
                new Run(costs(900_000).cost(), List.of(20_000L, 870_000L)));

        assertThat(check(3)).contains("Cart.fill(Cart.java:2) has changed");
    }
}
