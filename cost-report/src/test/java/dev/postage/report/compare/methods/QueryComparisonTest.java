package dev.postage.report.compare.methods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.code.loops.ItemCalls;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.section.comparison.QuerySections;
import dev.postage.report.files.ResourceFile;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.TestSuite;
import dev.postage.report.sample.Db;
import dev.postage.report.sample.LibraryJars;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.sample.Sources;
import dev.postage.report.verdict.overall.QueryRules;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles and runs both sides of each case in {@code reads.txt}, and compiles those in {@code library-reads.txt}. */
final class QueryComparisonTest {
    private static final String SHOP = """
            import dev.postage.report.sample.Db; import java.util.*; import java.util.function.*; import java.util.stream.*;
            public class Shop {
                enum Size { SMALL }
                interface Jars extends org.springframework.data.repository.Repository { Object findById(int id); void save(int id); }
                static class Shelf {
                    @jakarta.persistence.OneToMany List<Integer> jars = new org.hibernate.collection.Bag();
                    List<Integer> jars() { return jars; }
                }
                Jars jars = Db.mock(Jars.class);
                List<Shelf> shelves(List<Integer> ids) { return ids.stream().map(id -> new Shelf()).toList(); }
                int query(String sql) { return Db.run(sql); }
                int weight(int id) { return query("select grams from jar where id = ?"); }
                int colour(int id) { return query("select colour from jar where id = ?"); }
            %s
            }
            """;
    private static final String SHOP_WITH_LIBRARIES = """
            import jakarta.persistence.*; import java.util.*; import java.util.stream.*;
            import org.springframework.data.jpa.repository.JpaRepository; import org.springframework.jdbc.core.*;
            public class Shop {
                @Entity static class Jar { long lid; }
                @Entity static class Lid {}
                interface Jars extends JpaRepository<Jar, Long> {
                    List<Jar> findByLid(long lid);
                    @org.springframework.data.jpa.repository.Query("select j.id from Jar j") List<Long> ids();
                }
                EntityManager db; Jars jars; JdbcTemplate jdbc;
                boolean has(Object id) { return id != null; }
            %s
            }
            """;
    private static final Map<String, String> LIBRARIES = Map.of(
            "Repository", "package org.springframework.data.repository; public interface Repository {}",
            "Modifying", annotation("org.springframework.data.jpa.repository", "Modifying", ""),
            "Query", annotation("org.springframework.data.jpa.repository", "Query", "String value();"),
            "Select", annotation("org.apache.ibatis.annotations", "Select", "String[] value();"),
            "BatchSize", annotation("org.hibernate.annotations", "BatchSize", "int size();"),
            "Service", annotation("org.springframework.stereotype", "Service", ""),
            "OneToMany", annotation("jakarta.persistence", "OneToMany", ""),
            "Bag", """
                package org.hibernate.collection; import java.util.*;
                public class Bag extends AbstractList<Integer> {
                    List<Integer> all;
                    public String sql = "select id from jar where shelf=?";
                    List<Integer> all() { return all == null ? all = dev.postage.report.sample.Db.list(sql) : all; }
                    public Integer get(int index) { return all().get(index); }
                    public int size() { return all().size(); }
                    public Iterator<Integer> iterator() { return all().iterator(); }
                    public Spliterator<Integer> spliterator() { return Spliterators.spliterator(this, 0); }
                }
                """);

    private static final Map<String, String> MARKS =
            Map.of(ItemWaste.READ, "N+1", ItemWaste.POSSIBLE_READ, "notice", ItemWaste.WRITE, "write");

    private static final DataMappings MAPPINGS = DataMappings.in(List.of(new ResourceFile("Shelves.xml", """
            <mapper namespace="Shop$Shelves">
              <select resultType="int" id="sizeOf">select size from shelf <where>id = #{id}</where></select>
              <update id="getRidOf">delete from shelf where id = #{id}</update>
              <select id="byKey">-- update the index first
                select a from shelf where b &lt; 1 <if test="id > 0">and id = #{id}</if></select>
              <select id="tidy">{call tidy(#{id})}</select>
              <!-- <select id="selectOld">select 1</select> -->
            </mapper>
            """)));

    @TempDir
    private static Path folder;

    private record Side(List<CompiledClass> classes, List<ReadPath> paths) {
        QueryComparison.Code code() {
            return new QueryComparison.Code(new MainCode(classes.stream()), MAPPINGS);
        }
    }

    private static String annotation(String in, String name, String elements) {
        return "package " + in + "; import java.lang.annotation.*; @Retention(RetentionPolicy.RUNTIME)"
                + " public @interface " + name + " { " + elements + " }";
    }

    static Stream<Named<String>> cases() throws IOException {
        return casesIn("reads.txt", SHOP);
    }

    static Stream<Named<String>> casesWithLibraries() throws IOException {
        return casesIn("library-reads.txt", SHOP_WITH_LIBRARIES);
    }

    private static Stream<Named<String>> casesIn(String file, String shop) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/suite", file));
        return Stream.of(text.split("(?m)^== ", 0))
                .skip(1)
                .map(each -> each.split("\n", 2))
                .map(parts -> Named.of(parts[0], shop.formatted(parts[1])));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void findsTheMarkedLoopsWhetherOrNotTheBaseHadATest(String source) throws Exception {
        List<String> expected = marksIn(source);
        Side base = run(source, "$1");
        Side now = run(source, "$2");

        assertThat(compare(base, now, base.paths())).isEqualTo(expected);
        assertThat(compare(base, now, List.of())).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("casesWithLibraries")
    void findsTheMarkedLoopsInCodeThatIsCompiledAgainstTheRealLibraries(String source) throws Exception {
        assertThat(compare(withLibraries(source, "$1"), withLibraries(source, "$2"), List.of()))
                .isEqualTo(marksIn(source));
    }

    @Test
    void whatATestSawDecidesAboutALookUpAfterAQuery() throws Exception {
        String source = SHOP_WITH_LIBRARIES.formatted("""
                void run(List<Long> ids) { jars.findAllById(ids); [[|for (long id : ids) db.find(Jar.class, id);]] }
                """);
        int line = (int) source.lines()
                        .takeWhile(each -> !each.contains("void run"))
                        .count()
                + 1;
        List<ReadPath.Step> steps = List.of(new ReadPath.Step("Shop", "run", line, "org.hibernate.Session#find", ""));
        ReadPath lookUp = new ReadPath(ReadPath.Kind.LOOK_UP, "", steps);
        ReadPath query = new ReadPath(ReadPath.Kind.SQL, "select a from jar where id=?", steps);
        Side base = withLibraries(source, "$1");
        List<CompiledClass> now = withLibraries(source, "$2").classes();

        assertThat(compare(base, new Side(now, List.of(lookUp, query)), List.of()))
                .containsExactly(line + " N+1");
        assertThat(comparison(base, new Side(now, List.of(lookUp)), List.of()).find(List.of(), base::code, false))
                .singleElement()
                .matches(found -> !found.fails())
                .satisfies(found -> assertThat(found.waste().remedy())
                        .isEqualTo("Postage cannot tell whether it ever runs a query,"
                                + " because earlier code loads such entities."));
    }

    private static List<String> marksIn(String source) {
        List<String> lines = source.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(index -> lines.get(index).matches(".*// (N\\+1|notice|write)"))
                .mapToObj(index -> (index + 1) + lines.get(index).replaceFirst(".*//", ""))
                .toList();
    }

    @Test
    void needsNoCodeOfTheBaseIfItsTestsShowedTheSameRead() throws Exception {
        String source = SHOP.formatted("void run(List<Integer> ids) { for (int id : ids) weight([[id|id + 1]]); }");
        Side base = run(source, "$1");

        assertThat(comparison(base, run(source, "$2"), base.paths())
                        .find(
                                List.of(),
                                () -> {
                                    throw new AssertionError("the base was built");
                                },
                                false))
                .isEmpty();
    }

    @Test
    void saysTheLoopTheStatementAndTheRemedy() throws Exception {
        String source = SHOP.formatted("void run(List<Integer> ids) { [[|for (int id : ids) weight(id);]] }");
        Side base = run(source, "$1");

        assertThat(comparison(base, run(source, "$2"), List.of()).find(List.of(), base::code, false))
                .singleElement()
                .satisfies(found -> assertThat(found.cause()).isEqualTo("Shop#run"))
                .satisfies(found -> assertThat(QuerySections.sentences(found.waste()))
                        .containsExactly(
                                "N+1 loop: Shop.run(Shop.java:14) queries for each item.",
                                "Shop.query(Shop.java:11) runs select grams from jar where id = ?",
                                "Read the data of all items with one query before the loop,"
                                        + " unless the loop changes that data."));
    }

    @Test
    void aLoopIsOneFindingWithAllItsReads() throws Exception {
        String source = SHOP.formatted("""
                interface Shelves { int sizeOf(int id); } Shelves all;
                int size(int id) { return all.sizeOf(id); }
                void run(List<Integer> ids) {}
                void list(List<Integer> ids) { [[|for (int id : ids) jars.findById(size(id));]] }
                """);
        Side base = run(source, "$1");
        List<Waste> reads = comparison(base, run(source, "$2"), List.of()).find(List.of(), base::code, false).stream()
                .map(QueryFinding::waste)
                .toList();

        assertThat(QuerySections.existing(reads, 1, "").content())
                .singleElement()
                .isInstanceOfSatisfying(
                        Block.Series.class,
                        loops -> assertThat(loops.entries())
                                .singleElement()
                                .asString()
                                .containsOnlyOnce("N+1 loop")
                                .contains("Jars.findById", "Shelves.sizeOf"));
    }

    @Test
    void anUntestedReadIsNamedWithItsStatementAndItsWay() throws Exception {
        String source = SHOP.formatted("""
                interface Shelves { int sizeOf(int id); } Shelves all;
                int size(int id) { return all.sizeOf(id); }
                void run(List<Integer> ids) {}
                void list(List<Integer> ids) { [[|for (int id : ids) size(id);]] }
                """);
        Side base = run(source, "$1");

        assertThat(comparison(base, run(source, "$2"), List.of()).find(List.of(), base::code, false))
                .singleElement()
                .satisfies(found -> assertThat(String.join("\n", QuerySections.sentences(found.waste())))
                        .startsWith("""
                                Possible N+1 loop: Shop.list(Shop.java:17) may query for each item.
                                Shop.size(Shop.java:15) calls Shop$Shelves.sizeOf, which runs select size from shelf \
                                where id = ?
                                No test ran this read. The loop gets there through Shop.size. Postage cannot tell \
                                whether each item gets as far as this read."""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select a from t where b = ? | select a from t | true",
                "select a from t where b = ? and c = ? | select a from t where b = ? | false",
                "select a from t, u where t.b = u.b | select a from t join u on t.b = u.b | false",
                "select a from t | select a, b from t | false",
                "delete from t where b = ? | delete from t | false"
            })
    void noticesOnlyASelectWithoutAnyCondition(String before, String now, boolean lost) {
        assertThat(QueryRules.LOST_CONDITION.appliesTo(new QueryRules.Rewrite(before, now)))
                .isEqualTo(lost);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blamesALostConditionOnTheEditedMethodAndFailsItIfStrict(boolean strict) throws Exception {
        String source = SHOP.formatted("void run(List<Integer> ids) { query(\"select a from t[[ where b = ?|]]\"); }");

        assertThat(withTests(source, test("select a from t where b = ?", 1), test("select a from t", 1), strict))
                .map(found -> List.of(found.waste().rule(), found.cause(), found.fails()))
                .containsExactly(List.of(QueryFinding.LOST_CONDITION, "Shop#run", strict));
    }

    @Test
    void anOldLoopFailsIfAChangeElsewhereMakesATestRunItsStatement() throws Exception {
        String source = SHOP.formatted("void run(List<Integer> ids) { for (int id : ids) weight(id); }");
        SampleSuite before = test("select id from jar", 1);
        String sql = "select grams from jar where id = ?";

        assertThat(withTests(source, before, test(sql, 9).edit("open"), /* strict= */ false))
                .map(found -> List.of(found.cause(), found.fails()))
                .containsExactly(List.of("Shop#open", true));
        assertThat(withTests(source, before, test("select id from jar", 9).edit("open"), /* strict= */ false))
                .as("another statement has broken the limit")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Shop.run, Shop#open", "Shop.query, Shop#run"})
    void aFailingRequestIsOnlyBlamedOnALoopThatItRan(String ran, String cause) throws Exception {
        String source = SHOP.formatted("void run(List<Integer> ids) { [[|for (int id : ids) weight(id);]] }");
        String sql = "select grams from jar where id = ?";

        assertThat(withTests(source, request(ran, sql, 1), request(ran, sql, 9).edit("open"), /* strict= */ false))
                .map(QueryFinding::cause)
                .containsExactly(cause);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, false", "3, 3, false", "1, 2, true", "3, 9, true"})
    void aReadThatTheLoopMaySkipFailsOnlyIfATestSawItRepeat(long calls, long statements, boolean fails)
            throws Exception {
        String source =
                SHOP.formatted("void run(List<Integer> ids) { [[|for (int id : ids) if (weight(id) > 0) break;]] }");
        SampleSuite suite = new SampleSuite()
                .source("Shop", "class Shop { void run() {} }")
                .row("ShopTest.runs", calls, 100, "Shop.run")
                .statement("ShopTest.runs", "select grams from jar where id = ?", statements);

        assertThat(withTests(source, suite, suite, /* strict= */ false))
                .map(QueryFinding::fails)
                .containsExactly(fails);
    }

    private static SampleSuite request(String method, String sql, long times) {
        return new SampleSuite()
                .source("Shop", "class Shop { void open() {} void run() {} void query() {} }")
                .row("/stock", 1, 100, "Shop.open", method)
                .withoutTotalsOfMethods()
                .statement("/stock", sql, times);
    }

    /** A test that calls {@code run} after {@code open}, and executes one statement. */
    private static SampleSuite test(String sql, long times) {
        return new SampleSuite()
                .source("Shop", "class Shop { void open() {} void run() {} void query() {} }")
                .row("ShopTest.runs", 1, 100, "Shop.open", "Shop.run", "Shop.query")
                .statement("ShopTest.runs", sql, times);
    }

    private static List<QueryFinding> withTests(String source, SampleSuite before, SampleSuite after, boolean strict)
            throws Exception {
        Optional<String> name = Optional.of("main");
        SuiteGate gate =
                new SuiteGate(Files.createTempDirectory(folder, "shop"), List.of(), name, name, Optional.empty());
        gate.save(before.read(folder));
        SuiteCost counts = after.read(folder);
        TestSuite judged = TestSuite.of(gate.judge(counts, Optional.empty()), /* saving= */ false, Optional.empty());
        Side base = run(source, "$1");
        Side now = run(source, "$2");
        return new QueryComparison(now.paths(), counts.tests(), now.code(), editsOf(base, now), List.of())
                .find(List.of(judged), base::code, strict);
    }

    private static Edits editsOf(Side base, Side now) {
        return BuiltCode.of(Map.of("", base.classes())).editsIn(Map.of("", now.classes()));
    }

    private static List<String> compare(Side base, Side now, List<ReadPath> seenAtBase) throws Exception {
        List<QueryFinding> found = comparison(base, now, seenAtBase).find(List.of(), base::code, false);
        return found.stream()
                .map(each -> each.waste().line().line() + " "
                        + MARKS.get(each.waste().rule()))
                .distinct()
                .sorted()
                .toList();
    }

    private static QueryComparison comparison(Side base, Side now, List<ReadPath> seenAtBase) {
        return new QueryComparison(
                now.paths(),
                List.of(),
                now.code(),
                editsOf(base, now),
                ItemCall.traces(new ItemCalls(base.code().classes(), MAPPINGS, seenAtBase).all()));
    }

    private static Side withLibraries(String source, String side) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        Sources.compile(classes, LibraryJars.classPath(), Map.of("Shop", sideOf(source, side)), "-g");
        return new Side(mainCodeIn(classes), List.of());
    }

    private static String sideOf(String source, String side) {
        return source.replaceAll("\\[\\[(.*?)\\|(.*?)]]", side);
    }

    private static List<CompiledClass> mainCodeIn(Path classes) throws IOException {
        List<CompiledClass> main = new ArrayList<>();
        try (Stream<Path> files = Files.list(classes)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                main.add(CompiledClass.of(Files.readAllBytes(file), false).orElseThrow());
            }
        }
        return main;
    }

    @SuppressWarnings("unchecked") // the cases return consumers of their ids
    private static Side run(String source, String side) throws Exception {
        Path classes = Files.createTempDirectory(folder, "classes");
        Map<String, String> sources = new HashMap<>(LIBRARIES);
        sources.put("Shop", sideOf(source, side));
        Sources.compile(
                classes,
                Path.of(Db.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI())
                        .toString(),
                sources,
                "-g");
        List<Integer> ids = new ArrayList<>(List.of(1));
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, Db.class.getClassLoader())) {
            Class<?> shop = loader.loadClass("Shop");
            Method run = shop.getDeclaredMethod("run", List.class);
            run.setAccessible(true);
            Object result = run.invoke(shop.getConstructor().newInstance(), ids);
            if (result instanceof Stream<?> stream) {
                stream.forEach(Objects::requireNonNull);
            } else if (result instanceof Consumer) {
                ids.forEach((Consumer<Integer>) result);
            }
            return new Side(mainCodeIn(classes), Db.takePaths());
        }
    }
}
