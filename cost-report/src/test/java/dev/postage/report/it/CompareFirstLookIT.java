package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.SuiteLineCosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The way from a bare {@code postage count} in a project to the gain that {@code postage compare} shows. */
@Tag("ci")
final class CompareFirstLookIT {
    private static final String PACKETS = """
            public class Packets {
                static final int[] SQUARES = java.util.stream.IntStream.range(0, 50_000).map(i -> i * i).toArray();
                static final java.util.regex.Pattern BLANKS = java.util.regex.Pattern.compile("[ _]+");
                static java.util.Map<String, Integer> codes;
                public static int length(String dump) {
                    return %s.length() / 2;
                }
                public static int sum(int count) { int sum = 0; for (int i = 0; i < count; i++) sum += i; return sum; }
                public static int code(String name) {
                    if (codes == null) {
                        codes = new java.util.TreeMap<>();
                        for (int i = 0; i < 5000; i++) codes.put(Integer.toString(i), i);
                    }
                    return codes.get(name);
                }
                public static void parse() throws Exception { java.net.IDN.toASCII("b\\u00fccher.example"); }
            }
            """;
    private static final String TESTS = """
            public class PacketsTest {
                @org.junit.Test public void lengths() { for (int i = 0; i < 40; i++) Packets.length("0A 0B"); }
                @org.junit.Test public void sums() { Packets.sum(1000); Packets.length("0C"); }
                @org.junit.Test public void parses() throws Exception { Packets.parse(); }
                @org.junit.Test public void codes() { Packets.code("7"); for (int i = 0; i < 999; i++) String.format("%d", i); }
            }
            """;
    private static final String WASTEFUL = "dump.replaceAll(\"[ _]+\", \"\")";

    private ShopProject shop;
    private Path folder;

    @BeforeEach
    void writeProject(@TempDir Path scratch) {
        folder = scratch;
        shop = new ShopProject(scratch);
    }

    @Test
    void leadsFromTheFirstListToAMeasuredGain() throws Exception {
        shop.build(/* maven= */ true, "");
        shop.write("src/main/java/Packets.java", PACKETS.formatted(WASTEFUL));
        shop.write("src/test/java/PacketsTest.java", TESTS);
        shop.commit();
        List<Path> files = files();

        String out = shop.postage("count", "--json", folder.resolve("out.json").toString())
                .ends(0)
                .out();

        assertThat(files()).isEqualTo(files);
        assertThat(lines().costliest().subList(0, 2))
                .extracting(line -> line.cost().position(), line -> line.calls())
                .containsExactly(
                        tuple("Packets.length(Packets.java:6)", 41L), tuple("Packets.sum(Packets.java:8)", 1L));
        assertThat(lines().costliest().get(1).cost().counts().instructions()).isEqualTo(9_009);
        assertThat(out)
                .containsPattern("(?m)^Counted \\d+ tests.*, but checked nothing against a limit\\.$")
                .contains(
                        "keep a Pattern",
                        "Mostly in PacketsTest.lengths.",
                        "Only in PacketsTest.sums.",
                        "Production may",
                        "postage compare HEAD")
                .containsPattern("Saves at least \\d\\d % of this method's instructions")
                .doesNotContain("Packets.java:2", "PacketsTest.java");
        String[] parts = out.split("Left out of the shares", 2);
        assertThat(parts[0]).doesNotContain("Packets.java:12", "Packets.parse");
        assertThat(parts[1]).contains("Packets.java:12");
        assertThat(lines().oneTime())
                .filteredOn(line -> line.method().equals("parse"))
                .singleElement()
                .matches(line -> line.counts().instructions() > 1_000);

        shop.write("src/main/java/Packets.java", PACKETS.formatted("BLANKS.matcher(dump).replaceAll(\"\")"));
        assertThat(shop.postage("compare", "HEAD").ends(0).out())
                .containsPattern("Packets.length\\(Packets.java:6\\) .* -\\d\\d");
    }

    @Test
    void showsSeveralModulesWithoutGitAndWithAFailingTest() throws Exception {
        shop.build(/* maven= */ false, "");
        String module = Files.readString(folder.resolve("shop/build.gradle"));
        shop.write("settings.gradle", "include 'core', 'web'");
        shop.write("build.gradle", "subprojects {\n" + module + "}");
        shop.till("core", 3000);
        shop.test("core", "test", "TillTest", "Till.add(); throw new AssertionError();");
        shop.till("web", 1000);
        shop.test("web", "test", "TillTest", "Till.add();");
        List<Path> files = files();
        Path page = folder.resolve("report.html");

        CommandLineRun run = shop.postage("report", "-o", page.toString()).ends(0);

        assertThat(files()).isEqualTo(files);
        assertThat(run.err()).contains("counted only up to a failure", "TillTest.adds");
        assertThat(Files.readString(page)).contains("i &lt; 3000", "i &lt; 1000", ">24,006<", ">8,006<");
    }

    @Test
    void failsIfATestJvmIsKilledButListsWhatItHas() throws Exception {
        shop.build(/* maven= */ true, "<reuseForks>false</reuseForks><runOrder>alphabetical</runOrder>");
        shop.write(
                "src/main/java/Till.java",
                "public class Till { static Object add() { return \"a b\".split(\" +\"); } }");
        String test =
                "public class %s { @org.junit.Test public void adds() { for (int i = 0; i < 9; i++) Till.add(); %s } }";
        shop.write("src/test/java/ATest.java", test.formatted("ATest", ""));
        shop.write("src/test/java/BTest.java", test.formatted("BTest", "Runtime.getRuntime().halt(137);"));

        assertThat(shop.postage("count").ends(1).out())
                .contains("Till.add(Till.java:1)", "the build failed", "1 failure");
    }

    @Test
    void showsAnErrorThatOnlyACleanBuildHas() throws Exception {
        shop.build(/* maven= */ true, "");
        shop.write("mvnw", "[ -f woven ] && exec mvn \"$@\"; touch woven; echo '[ERROR] cannot weave'; exit 1");

        assertThat(shop.postage("count").ends(1).err()).contains("cannot weave");
    }

    @Test
    void listsRepeatedStatementsAndDrawsTheSameProject() throws Exception {
        shop.build(/* maven= */ false, "dependencies { implementation 'com.h2database:h2:2.3.232' }");
        shop.write("src/main/java/Stock.java", """
                public class Stock {
                    public static void load(java.sql.Connection database) throws Exception {
                        for (int i = 0; i < 7; i++) database.createStatement().executeQuery("select " + i);
                    }
                }
                """);
        shop.write("src/test/java/StockTest.java", """
                public class StockTest {
                    @org.junit.Test public void loads() throws Exception { Stock.load(java.sql.DriverManager.getConnection("jdbc:h2:mem:")); }
                }
                """);
        shop.write(
                "src/test/java/OtherTest.java",
                "public class OtherTest { @org.junit.Test public void fails() { throw new Error(); } }");
        Path graph = folder.resolve("flame.html");

        CommandLineRun run = shop.postage("count", "--tests", "--", "test", "--tests", "StockTest")
                .ends(0);
        shop.postage("flame", "-o", graph.toString()).ends(0);

        assertThat(run.out()).contains("Stock.load(Stock.java:3)").containsPattern("7 +StockTest.loads .*select \\?");
        assertThat(run.err()).doesNotContain("OtherTest");
        assertThat(Files.readString(graph)).contains("Stock");
    }

    private SuiteLineCosts lines() throws Exception {
        return ReportDocument.read(Files.readString(folder.resolve("out.json")))
                .result()
                .suites()
                .get(0)
                .lines()
                .orElseThrow();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("shop"))) {
            return files.sorted().toList();
        }
    }
}
