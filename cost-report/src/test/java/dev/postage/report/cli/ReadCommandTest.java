package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.html.HtmlReport;
import dev.postage.report.render.markdown.MarkdownReport;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code postage read} makes of counts files. */
final class ReadCommandTest {
    private static final String LOOK_UP = "calls(shop.Prices#lookUp)";
    private static final Path STORED = Path.of("src/test/resources/suite");
    private static final JsonMapper JSON = new JsonMapper();
    private static final Cost NONE = new Cost(0, 0, 0);

    @TempDir
    private Path folder;

    @BeforeEach
    void writeCounts() throws IOException {
        write("one.counts", "17.0.15+6", List.of(), once("adds", "()V", 1_000), once("adds", "(I)V", 10), again(500));
        write("two.counts", "17.0.15+6", List.of(), again(520), once("removes", "()V", 70));
    }

    private void write(String name, String jdk, List<Coverage.Uncounted> failed, PointCounts... points)
            throws IOException {
        write(name, jdk, failed, List.of(), List.of(points));
    }

    private void write(
            String name,
            String jdk,
            List<Coverage.Uncounted> failed,
            List<CountedMetric> metrics,
            List<PointCounts> points)
            throws IOException {
        RawCounts counts = new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", jdk, "unit.counted", "outside-intrinsics")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), failed),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                points,
                metrics);
        Files.createDirectories(folder.resolve("target/postage"));
        CountsWriter.write(counts, folder.resolve("target/postage").resolve(name));
    }

    private static PointCounts once(String method, String descriptor, long instructions) {
        MethodName name = new MethodName("shop.CartTest", method, descriptor);
        return new PointCounts("shop.CartTest", name, 1, 0, new Cost(instructions, 10, 240), NONE, NONE, NONE);
    }

    /** A test that ran three times, at last for half as much again. */
    private static PointCounts again(long instructions) {
        return new PointCounts(
                "shop.CartTest",
                new MethodName("shop.AbstractTest", "repeats", "()V"),
                3,
                1,
                new Cost(90_000, 700, 20_000),
                new Cost(instructions * 5 / 2, 4, 96),
                new Cost(instructions, 2, 48),
                new Cost(instructions * 3 / 2, 2, 48));
    }

    private TestConsole read(int exitCode, String... options) {
        return run(
                exitCode, Stream.concat(Stream.of("read"), Stream.of(options)).toArray(String[]::new));
    }

    private String text(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private TestConsole run(int exitCode, String... words) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(words)).as(console::err).isEqualTo(exitCode);
        return console;
    }

    @Test
    void addsUpAllFilesOfTheUsualFolder() throws IOException {
        String table = read(0).out();
        Golden.matches("cli/read.txt", table);
        assertThat(read(0, "target/postage/*.counts").out()).isEqualTo(table);
        assertThat(read(0, "target/postage/one.counts", "target/postage").out()).isEqualTo(table);
    }

    @Test
    void writesJsonAndMarkdown() throws IOException {
        read(3, "--json", "x.json", "--markdown", "x.md", "--limit", "*.adds:instructions<=999");
        Golden.matches("cli/read.json", Files.readString(folder.resolve("x.json")));
        Golden.matches("cli/read.md", Files.readString(folder.resolve("x.md")));
    }

    @ParameterizedTest
    @CsvSource({
        "*.repeats:instructions<=780, 0",
        "*.repeats:instructions<=779, 3",
        "*.repeats:cold.blocks<=700, 0",
        "*.repeats:cold.blocks<=699, 3",
        "*.removes:bytes<=239, 3",
        "*.removes:bytes<=240, 0"
    })
    void aLimitIsOnEachRun(String limit, int exitCode) {
        read(exitCode, "--limit", limit);
    }

    @Test
    void comparesWithABaseline() throws IOException {
        read(0, "--save-baseline", "main");
        Golden.matches("cli/read-baseline.txt", Files.readString(folder.resolve("baselines/main.tests")));
        assertThat(read(0, "--baseline", "main").out()).contains("since main", "same", "within limits");

        write("two.counts", "17.0.15+6", List.of(), again(640), once("removes", "()V", 73), once("isNew", "()V", 5));
        assertThat(read(3, "--baseline", "main").out())
                .contains("Broken limits", "+11.8 %", "growth was not checked: shop.CartTest.isNew.")
                .contains("5 tests and listeners: 1 over a limit (exit code 3)");
        read(0, "--baseline", "main", "--limit", "*:instructions<=+12%");
    }

    @Test
    void knowsARenamedTestByBothNames() throws IOException {
        String name = "a: \"1\" <= 2\n#\u00df ";
        write("two.counts", "17.0.15+6", List.of(), once("pays$shop", "()V", 70));
        read(0, "--save-baseline", "old");
        write("two.counts", "17.0.15+6", List.of(), renamed("pays$shop", name, 100));
        read(3, "--baseline", "old");
        read(3, "--limit", "*.pays$shop:instructions<=99");
        read(3, "--limit", "*." + name + ":instructions<=99");
        read(0, "--save-baseline", "new");
        write("two.counts", "17.0.15+6", List.of(), renamed("pays$other", name, 200), renamed("pays$second", name, 5));
        assertThat(read(3, "--baseline", "new").out()).contains("+100.0 %", "shop.CartTest.a: \"1\" <= 2?#\u00df  (2)");
    }

    private static PointCounts renamed(String method, String sourceName, long instructions) {
        MethodName name = new MethodName("shop.CartTest", method, "()V");
        return new PointCounts(
                "shop.CartTest", name, 1, 0, new Cost(instructions, 10, 240), NONE, NONE, NONE, sourceName);
    }

    @Test
    void comparesNothingUnderOtherConditions() throws IOException {
        read(0, "--save-baseline", "main");
        write("one.counts", "21.0.1+1", List.of(), once("adds", "()V", 1_000));
        assertThat(read(1).err())
                .contains("two.counts was counted with java.runtime.version '17.0.15+6' and ")
                .contains("read them one by one");
        assertThat(read(4, "--baseline", "main", "target/postage/one.counts").out())
                .contains("java.runtime.version was '17.0.15+6' and is '21.0.1+1'. Save it again.");
    }

    @Test
    void whatWasNotCountedPassesNoLimit() throws IOException {
        write("two.counts", "17.0.15+6", List.of(new Coverage.Uncounted("a.B", "too large")), again(520));
        assertThat(read(0).out()).contains("lower bounds, because some code could not be counted: a.B, too large.");
        read(4, "--limit", "*:blocks<=1000");
        read(3, "--limit", "*:blocks<=1");
        assertThat(read(4, "--save-baseline", "main").err()).contains("baseline main is not saved");
        assertThat(folder.resolve("baselines")).doesNotExist();
    }

    @Test
    void savingPartOfASuiteKeepsTheOtherTests() throws IOException {
        read(0, "--save-baseline", "main");
        write("two.counts", "17.0.15+6", List.of(), once("repeats", "()V", 9));

        read(0, "--save-baseline", "main", "target/postage/two.counts");

        assertThat(text("baselines/main.tests").lines().filter(line -> line.startsWith("scenario ")))
                .containsExactly(
                        "scenario shop.CartTest.adds()V first",
                        "scenario shop.CartTest.adds(I)V first",
                        "scenario shop.CartTest.removes()V first",
                        "scenario shop.CartTest.repeats()V first");
    }

    @Test
    void filesOfAnEarlierReleaseGiveTheVerdictAndEveryFieldOfThatRelease() throws IOException {
        Files.createDirectories(folder.resolve("baselines"));
        Files.copy(STORED.resolve("bcf328e.tests"), folder.resolve("baselines/main.tests"));
        String counts = STORED.resolve("bcf328e.counts").toAbsolutePath().toString();

        JsonNode now =
                JSON.readTree(read(3, counts, "--baseline", "main", "--limit", "*.adds:bytes<=300", "--json", "-")
                        .out());

        now.path("points").forEach(test -> ((ObjectNode) test).remove("baseline"));
        now.path("limits").forEach(check -> ((ObjectNode) check).remove("limit"));
        assertThat(now).isEqualTo(JSON.readTree(STORED.resolve("bcf328e.json").toFile()));
    }

    @Test
    void theJsonOfAnEarlierReleaseCanBeMerged() throws IOException {
        Path stored = STORED.resolve("bcf328e.json").toAbsolutePath();

        Golden.matches(
                "cli/read-merged-old.txt", run(3, "merge", stored.toString()).out());
        run(3, "report", "--json", stored.toString());
        assertThat(text("report.html")).contains("Suite.repeats", "1 over a limit");
    }

    @Test
    void savedJsonShowsTheSameAsTheCommand() throws Exception {
        read(0, "--save-baseline", "main");
        write("two.counts", "17.0.15+6", List.of(), again(640), once("<b>isNew", "()V", 5));

        String table = read(3, "--baseline", "main", "--json", "x.json", "--markdown", "x.md")
                .out();

        ReportDocument saved = ReportDocument.read(text("x.json"));
        Golden.matches("cli/read-breach.txt", table);
        assertThat(TerminalReport.render(saved, false)).isEqualTo(table);
        assertThat(MarkdownReport.render(saved)).isEqualTo(text("x.md"));
        assertThat(saved.json()).isEqualTo(text("x.json"));
        assertThat(HtmlReport.render(saved, List.of()))
                .contains("&lt;b&gt;isNew")
                .doesNotContain("<b>isNew");
    }

    @Test
    void suitesAreMergedWithScenariosAndWithEachOther() throws Exception {
        Files.writeString(
                folder.resolve("loops.json"),
                ReportDocument.of(SampleReports.loops()).json());
        read(0, "--json", "good.json");
        read(3, "--json", "bad.json", "--limit", "*.removes:objects<=9");

        run(0, "merge", "loops.json", "good.json");
        String table = run(
                        3,
                        "merge",
                        "loops.json",
                        "good.json",
                        "21=bad.json",
                        "--json",
                        "all.json",
                        "--junit-xml",
                        "all.xml",
                        "--benchmark-json",
                        "numbers.json",
                        "--chart",
                        "all.svg")
                .out();

        assertThat(table)
                .contains("What one message costs", "Broken limits of tests and listeners (21)")
                .endsWith("4 scenarios: 4 within limits; 4 tests and listeners (good): no limits;"
                        + " 4 tests and listeners (21): 1 over a limit (exit code 3)\n");
        assertThat(TerminalReport.render(ReportDocument.read(text("all.json")), false))
                .isEqualTo(table);
        assertThat(text("all.xml")).contains("tests=\"6\" failures=\"1\" errors=\"0\"", "shop.CartTest.removes");
        assertThat(text("numbers.json")).contains("\"shop.CartTest.repeats() (21) instructions\"", "637.5");
        assertThat(text("all.svg")).contains(">loops<").doesNotContain(">good<");
        run(3, "merge", "all.json");
    }

    @Test
    void thousandsOfTestsGiveAShortTable() throws IOException {
        write(
                "two.counts",
                "17.0.15+6",
                List.of(),
                List.of(),
                IntStream.range(0, 3_000)
                        .mapToObj(i -> once("test" + i, "()V", 2_000 + i))
                        .toList());
        read(0, "--save-baseline", "main");

        String table = read(0, "--baseline", "main", "--json", "x.json", "--markdown", "x.md")
                .out();

        assertThat(table)
                .hasLineCount(51)
                .contains("test2999", "and 2,963 more")
                .doesNotContain("test0");
        assertThat(text("x.md")).contains("test2999").hasSizeLessThan(MarkdownReport.MOST_BYTES);
        assertThat(read(0, "--all").out()).contains("test0\n");
        run(0, "report", "--json", "x.json");
        assertThat(text("report.html")).contains("test2999", "test0<");
    }

    @Test
    void anExtraMetricReachesLimitsBaselineAndReports() throws IOException {
        read(0, "--save-baseline", "without");
        writeCalls("one.counts", "", 2);
        writeCalls("two.counts", "", 2);
        read(0, "--save-baseline", "main", "--limit", "*:" + LOOK_UP + "<=2");
        read(3, "--limit", "*:" + LOOK_UP + "<=1");
        assertThat(text("baselines/main.tests")).contains("steady 50 1 16 " + LOOK_UP + "=2");
        writeCalls("two.counts", "", 4);

        String growth = "*:" + LOOK_UP + "<=+0%";
        Golden.matches(
                "cli/read-calls.txt",
                read(3, "--baseline", "main", "--limit", growth, "--json", "x.json")
                        .out());
        Golden.matches("cli/read-calls.json", text("x.json"));
        assertThat(run(3, "merge", "x.json").out()).contains("+50.0 %");
        assertThat(read(4, "--baseline", "without", "--limit", growth).out())
                .contains("The baseline does not have " + LOOK_UP);
    }

    @Test
    void aMetricThatWasNotCountedIsNeverZero() throws IOException {
        writeCalls("one.counts", "The program has no class shop.Prices.", 0);
        assertThat(read(1).err()).contains("two.counts was counted with metrics '' and ", LOOK_UP);

        writeCalls("two.counts", "The program has no class shop.Prices.", 0);
        assertThat(read(1).err()).contains("cannot count " + LOOK_UP + ": The program has no class shop.Prices.");

        writeCalls("two.counts", "", 4);
        assertThat(read(0).out()).contains("Some JVMs could not count " + LOOK_UP + ": The program has no class");

        // this JVM made calls that were not counted, and the others cannot make up for that
        writeCalls("three.counts", "vendor.Remote is excluded.", 0);
        assertThat(read(1).err()).contains("cannot count " + LOOK_UP + ": vendor.Remote is excluded.");
    }

    private void writeCalls(String file, String problem, long calls) throws IOException {
        Cost cost = new Cost(50, 1, 16, calls == 0 ? List.of() : List.of(new MetricCount(0, calls)));
        PointCounts adds = new PointCounts(
                "shop.CartTest", new MethodName("shop.CartTest", "adds", "()V"), 1, 0, cost, NONE, NONE, NONE);
        write(
                file,
                "17.0.15+6",
                List.of(),
                List.of(new CountedMetric(LOOK_UP, problem)),
                List.of(adds, once("removes", "()V", 70)));
    }

    @Test
    void saysWhatIsWrong() throws IOException {
        Files.writeString(folder.resolve("text.counts"), "none");
        write("../empty.counts", "17.0.15+6", List.of());
        StringBuilder answers = new StringBuilder();
        for (String mistake : List.of(
                "nowhere.counts",
                "nowhere/*.counts",
                "text.counts",
                "target/empty.counts",
                "--baseline main",
                "--baseline a/b",
                "--limit *.adds:run.blocks<=1",
                "--limit *.ads:blocks<=1",
                "--limit *:blocks<=+1%",
                "--limit *:calls(a.B#c)<=1",
                "--flame x.png",
                "--flame x.html")) {
            TestConsole console = new TestConsole(folder, Map.of());
            int exitCode = console.execute(("read " + mistake).split(" "));
            answers.append("$ postage read ").append(mistake).append('\n');
            answers.append(console.err().replace(folder.toString(), "FOLDER"));
            answers.append("exit code ").append(exitCode).append("\n\n");
        }
        Golden.matches("cli/read-mistakes.txt", answers.toString());
    }
}
