package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code postage read} makes of counts files. */
final class ReadTest {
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
        RawCounts counts = new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", jdk, "unit.counted", "outside-intrinsics")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), failed),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                List.of(points));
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
        TestConsole console = new TestConsole(folder, Map.of());
        String[] words = new String[options.length + 1];
        words[0] = "read";
        System.arraycopy(options, 0, words, 1, options.length);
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
                .contains("Broken limits", "+11.8 %", "1 delivery point not in baseline main")
                .contains("5 tests and delivery points: 1 over a limit (exit code 3)");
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
        assertThat(read(0).out()).contains("Lower bounds, because not all could be counted: a.B, too large.");
        read(4, "--limit", "*:blocks<=1000");
        read(3, "--limit", "*:blocks<=1");
        assertThat(read(4, "--save-baseline", "main").err()).contains("baseline main is not saved");
        assertThat(folder.resolve("baselines")).doesNotExist();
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
