package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.SuiteLineCosts;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.measure.suite.SuiteReader;
import dev.postage.report.runs.Counts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks for repeated work in real JVMs. Each line that should get advice ends in a comment with a part of it. */
@Tag("ci")
final class RepeatedWorkIT {
    private static final String WORK = """
            package app;
            import java.sql.*;
            import java.util.*;
            public class Work {
                static final Map<String, Integer> SEEN = new HashMap<>();
                static int counter;
                long sum;
                static int check(String s) { int h = 0; for (int i = 0; i < 2000; i++) h += s.length(); return h; }
                static void validate(String s, double limit) { if (check(s) < limit) throw new Error(); }
                boolean adds(String s) { sum += check(s); return true; }
                static boolean counts(String s) { counter += check(s); return true; }
                static boolean tallies(String s) { SEEN.merge("all", check(s), Integer::sum); return true; }
                static boolean prints(String s) { System.out.println(check(s)); return true; }
                static List<Integer> fresh(String s) { return new ArrayList<>(List.of(check(s))); }
                static int rules() { return check("rules"); }
                int weigh(int[] items) { return check("" + items[0]); }
                static int price(Connection db, int id) throws Exception {
                    try (var query = db.prepareStatement("select x from system_range(1, 99) where x = ?")) {
                        query.setInt(1, id);
                        return query.executeQuery().next() ? 1 : 0;
                    }
                }
                public static void twice(String s) {
                    validate(s, 1.5);
                    validate(s, 1.5); // same input and result as Work.twice(Work.java:24), every time
                }
                public static void loop(String s) {
                    for (int i = 0; i < 4; i++) new Sum().of(i, Sum.size(s)); // this line, in 75 % of its calls
                }
                public static int constant(String s) {
                    return s.length() + rules(); // never varied
                }
                public static void effects(String s) {
                    Work work = new Work();
                    work.adds(s + 1); work.adds(s + 1);
                    counts(s + 2); counts(s + 2);
                    tallies(s + 3); tallies(s + 3);
                    prints(s + 4); prints(s + 4);
                    fresh(s + 5).add(1); fresh(s + 5).add(2);
                    int[] items = {1};
                    work.weigh(items); items[0]++; work.weigh(items);
                }
                public static void queries(Connection db, int id) throws Exception {
                    price(db, id);
                    price(db, id + 1);
                    price(db, id); // repeats a query of Work.queries(Work.java:44)
                    db.createStatement().execute("set @x 1");
                    price(db, id);
                }
                public static void patterns(String s) {
                    s.matches("[a-z]+[0-9]*"); // did not vary
                    "line".matches("[a-z]+" + s); // varies
                }
                public static void files(String s) throws Exception {
                    new java.io.FileInputStream("pom.xml").close(); // opens the same file
                    java.nio.file.Path pom = java.nio.file.Path.of(".", "pom.xml");
                    java.nio.file.Files.readAllLines(pom); // opens the same file
                    new Parsed(s);
                    new Parsed(s); // same input
                }
                public static void streams(String s) throws Exception {
                    try (var file = new java.io.RandomAccessFile("target/" + s, "rw")) {
                        emits(file); emits(file);
                        file.seek(0);
                        takes(file); takes(file);
                    }
                }
                static int emits(java.io.DataOutput out) throws Exception {
                    int h = 0; for (int i = 0; i < 2000; i++) h++; out.write(7); return h;
                }
                static int takes(java.io.DataInput in) throws Exception {
                    int h = in.readByte(); for (int i = 0; i < 2000; i++) h++; return h;
                }
                static class Parsed { int size; Parsed(String s) { size = check(s); } }
                static class Sum {
                    static int size(String s) { int h = 0; for (int i = 0; i < 2000; i++) h += s.length(); return h; }
                    void of(int one, int other) {}
                }
                @Override public int hashCode() { throw new Error(); }
                @Override public boolean equals(Object other) { throw new Error(); }
                @Override public String toString() { throw new Error(); }
                public static void main(String[] args) {
                    for (int i = 0; i < Integer.parseInt(args[0]); i++) { twice("s" + i); constant("s" + i); }
                }
            }
            """;

    private static final String TEST = """
            var db = java.sql.DriverManager.getConnection("jdbc:h2:mem:");
            for (int i = 0; i < 20; i++) {
                String s = "hunter" + i;
                Work.twice(s); Work.loop(s); Work.constant(s); Work.effects(s); Work.queries(db, i);
                for (int k = 0; k < 5; k++) Work.patterns(s);
                Work.validate(s, 0); Work.validate(s, 0); Work.files(s); Work.streams(s);
            }
            """;

    /** Calls that look repeated but are needed, and hot code that looks like one-time work. */
    private static final String NEAR_MISSES = """
            package app;
            import java.nio.file.*;
            import java.sql.*;
            public class Work {
                static final java.util.logging.Logger LOG = java.util.logging.Logger.getLogger("app");
                static int limit, turns;
                static int[] table;
                static Integer first;
                final int[] seen = new int[1000];
                int reserved;
                static int sum(int n) { int h = 0; for (int i = 0; i < n; i++) h += i; return h; }
                static int weigh(int n) { int h = 0; for (int i = 0; i < n; i++) h += i; return h; }
                static void check(int n) { for (int i = 0; i < n; i++) if (limit < 0) throw new Error(); }
                void wipe() { for (int i = 0; i < 1000; i++) seen[i] = 0; }
                String book(int n) { reserved++; return "" + sum(n); }
                static byte[] chunk(int n) { return new byte[(4 << 20) + sum(n)]; }
                static boolean ask(Connection db, int id) throws Exception {
                    return db.createStatement().executeQuery("/* a */ select " + id + " last_update from dual").next();
                }
                void changesAStatic(int n) { check(n); limit++; check(n); }
                void checksUnderALock(int n) { sum(n); synchronized (this) { sum(n); } }
                void wipes(int n) { wipe(); if (n < 0) seen[0] = 1; wipe(); }
                void fillsTheHeap() { for (int i = 50; i < 250; i++) chunk(i); }
                static byte[] page;
                static int readsPages() {
                    int h = 0; for (int i = 0; i < 150; i++) { page = new byte[4 << 20]; h += page[i]; } return h;
                }
                void fillsAStaticField() { readsPages(); }
                static int header(java.nio.ByteBuffer page) { return sum(100 + page.position()); }
                void fillsDirectMemory() {
                    for (int i = 0; i < 150; i++) header(java.nio.ByteBuffer.allocateDirect(4 << 20).position(i));
                }
                static class Packer extends Thread {
                    int packed;
                    boolean pack(int n) { for (int i = 0; i < n; i++) packed++; return true; }
                }
                void packsTwice(Packer packer, int n) { packer.pack(n); packer.pack(n); }
                static boolean draw(Connection db) throws Exception {
                    return db.createStatement().executeQuery("select secure_rand(1) from dual").next();
                }
                void drawsTwice(Connection db) throws Exception { draw(db); draw(db); }
                void twoDatabases(Connection a, Connection b, int n) throws Exception { ask(a, n); ask(b, n); }
                void rollsBack(Connection db, int n) throws Exception { ask(db, n); db.rollback(); ask(db, n); }
                void asksTwice(Connection db, int n) throws Exception { ask(db, n); ask(db, n); }
                void reads(int n) throws Exception { Files.readString(Path.of("pom.xml")); }
                void logsACommand(int n) { LOG.fine(book(n)); }
                void logsLittle(int n) { LOG.fine(sum(1) + "."); sum(9 * n); }
                void sharesACallee(int n) { if (first == null) first = weigh(1); weigh(n); }
                void counts(int n) { if (turns >= 0) { turns++; for (int i = 0; i < n; i++) seen[1]++; } }
                void fills(int n) {
                    if (table == null) { table = new int[4]; for (int i = 0; i < 4; i++) table[i] = i; }
                    for (int i = 0; i < n; i++) seen[2] += table[i & 3];
                }
            }
            """;

    @TempDir
    Path folder;

    @Test
    void namesRepeatsInAProjectButNoSideEffects() throws Exception {
        ShopProject shop = project(WORK);
        shop.postage("count", "--json", "../r.json").ends(0);
        String json = Files.readString(folder.resolve("r.json"));
        List<Waste> advice =
                ReportDocument.read(json).suites().get(0).lines().orElseThrow().advice();

        List<String> lines = WORK.lines().toList();
        // the methods with side effects do repeat their own call of check
        assertThat(advice)
                .filteredOn(waste -> waste.line().line() > 22)
                .hasSize(9)
                .allSatisfy(waste -> assertThat(waste.problem() + waste.remedy())
                        .contains(lines.get(waste.line().line() - 1).replaceFirst(".*// ", "")));
        assertThat(advice)
                .noneMatch(waste ->
                        List.of("validate", "rules").contains(waste.line().method()));
        assertThat(json).doesNotContain("hunter");
    }

    @Test
    void namesAFileThatALibraryReadsForEachCallBesideAStressTest() throws Exception {
        ShopProject shop = project("""
                package app;
                import java.io.*;
                public class Work {
                    static final javax.xml.parsers.DocumentBuilder XML = builder();
                    static final java.nio.file.Path STATUS = java.nio.file.Path.of("target/status");
                    final File file = new File("pom.xml");
                    public int same(int n) throws Exception { return n + XML.parse(file).getChildNodes().getLength(); }
                    public int given(File any) throws Exception { return XML.parse(any).getChildNodes().getLength(); }
                    public void opens(int n) throws Exception { new RandomAccessFile("target/log", "rw").close(); }
                    public int status(int n) throws Exception { return n + java.nio.file.Files.readAllLines(STATUS).size(); }
                    public void sorts(int[] all) { java.util.Arrays.sort(all); }
                    static javax.xml.parsers.DocumentBuilder builder() {
                        try {
                            return javax.xml.parsers.DocumentBuilderFactory.newInstance().newDocumentBuilder();
                        } catch (Exception e) { throw new Error(e); }
                    }
                }
                """, """
                Work work = new Work();
                for (int n = 0; n < 5; n++) { work.same(n); work.given(new java.io.File("pom.xml")); work.opens(n); }
                for (int n = 1; n < 6; n++) { java.nio.file.Files.writeString(Work.STATUS, "up\\n".repeat(n)); work.status(n); }
                """);
        shop.write("src/test/java/app/StressTest.java", """
                package app;
                public class StressTest {
                    @org.junit.Test public void sorts() { new Work().sorts(new java.util.Random(1).ints(1 << 21).toArray()); }
                }
                """);

        shop.postage("count", "--json", "../r.json").ends(0);

        assertThat(ReportDocument.read(Files.readString(folder.resolve("r.json")))
                        .suites()
                        .get(0)
                        .lines()
                        .orElseThrow()
                        .advice())
                .map(waste -> waste.line().method() + ": " + waste.problem())
                .containsExactly("same: Calls DocumentBuilder.parse, which opens the same file each time");
    }

    @Test
    void keepsNeededCallsAndHotCodeWithinASmallHeap() throws Exception {
        ShopProject shop = project(NEAR_MISSES, """
                var a = java.sql.DriverManager.getConnection("jdbc:h2:mem:");
                var b = java.sql.DriverManager.getConnection("jdbc:h2:mem:");
                Work work = new Work();
                work.fillsTheHeap(); work.fillsAStaticField(); work.fillsDirectMemory();
                for (int n = 2000; n < 2020; n++) {
                    work.changesAStatic(n); work.checksUnderALock(n); work.wipes(n); work.twoDatabases(a, b, n);
                    work.rollsBack(a, n); work.asksTwice(a, n); work.reads(n); work.logsACommand(n);
                    work.logsLittle(n); work.sharesACallee(n); work.counts(n); work.fills(n);
                    work.packsTwice(new Work.Packer(), n); work.drawsTwice(a);
                }
                """);
        shop.postage("count", "--json", "../r.json").ends(0);
        SuiteLineCosts found = ReportDocument.read(Files.readString(folder.resolve("r.json")))
                .suites()
                .get(0)
                .lines()
                .orElseThrow();

        assertThat(found.advice()).map(waste -> waste.line().method()).containsExactlyInAnyOrder("asksTwice", "reads");
        assertThat(found.costliest())
                .filteredOn(line -> line.cost().counts().instructions() > 100_000)
                .map(line -> line.cost().method())
                .contains("weigh", "counts", "fills");
    }

    @Test
    void namesThemOnChangedLinesAndInAProgram() throws Exception {
        ShopProject shop = project(WORK.replace("validate(s, 1.5); //", "//"));
        shop.write("src/main/java/app/Work.java", WORK);
        assertThat(shop.compareIn("").out())
                .contains("Work.java:25: Calls Work.validate again")
                .doesNotContain("never varied");

        shop.sh("javac -d ../classes src/main/java/app/Work.java");
        assertThat(shop.postage("count", "--", "-cp", "../classes", "app.Work", "{n}")
                        .ends(0)
                        .out()
                        .replaceAll("\\s+", " "))
                .contains("Calls Work.validate again", "Calls Work.rules, whose input and result never varied", "33 %");
    }

    @Test
    void changesNoCount() throws Exception {
        ShopProject shop = project(WORK);
        shop.sh("javac -d target/classes src/main/java/app/Work.java");
        List<Counts> costs = new ArrayList<>();
        for (String mode : List.of("on", "lines")) {
            shop.sh("java -XX:TieredStopAtLevel=1 '-javaagent:" + AgentJar.find() + "=out=../" + mode
                    + ".counts,test=app.Work#twice,methods=" + mode + "' -cp target/classes app.Work 30");
            SuiteCost suite = SuiteReader.read(folder, List.of(mode + ".counts"));
            assertThat(suite.watched().isEmpty()).isEqualTo(mode.equals("on"));
            costs.add(suite.tests().get(0).allRuns().total());
        }
        assertThat(costs.get(1)).isEqualTo(costs.get(0));
    }

    private ShopProject project(String code) throws Exception {
        return project(code, TEST);
    }

    private ShopProject project(String code, String test) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "<argLine>-Xmx384m</argLine>");
        shop.dependOn("com.h2database:h2:2.3.232");
        shop.write("src/main/java/app/Work.java", code);
        shop.write(
                "src/test/java/app/WorkTest.java",
                "package app; public class WorkTest { @org.junit.Test public void works() throws Exception {" + test
                        + "}}");
        shop.commit();
        return shop;
    }
}
