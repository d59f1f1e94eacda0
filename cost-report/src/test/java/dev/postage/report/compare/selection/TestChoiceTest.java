package dev.postage.report.compare.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.selection.TestReach.TestClass;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which test classes an edit reaches. Each edit replaces one text in the sources. */
final class TestChoiceTest {
    private static final String MAIN = """
            import java.util.*;
            class Codes {
                static final int MOST = 10;
                static final List<String> KNOWN = known();
                static List<String> known() { return List.of("tea"); }
                static int count(String text) { return text.length(); }
                static int sum(int a, int b) { return a + b; }
                static Runnable later() { return () -> sum(1, 2); }
                /*CODES*/
            }
            class Index {
                static Collection<String> cached;
                static Collection<String> get() { return cached == null ? cached = build() : cached; }
                static Collection<String> build() { return new HashSet<>(); }
            }
            class Rates {
                static final Rates ALL = new Rates();
                static final Map<String, Integer> FIXED = Map.of("nut", 7);
                final Map<String, List<Integer>> known = new HashMap<>();
                List<Integer> of(String key) { return known.computeIfAbsent(key, Rates::load); }
                static List<Integer> load(String key) { return new Vector<>(); }
                static int fixed() { return FIXED.get("nut") * twice(); }
                static int twice() { return 2 + FIXED.size(); }
            }
            interface Named { default int letters() { return 1; } }
            class Shape { int area() { return 1; } /*SHAPE*/ }
            class Square extends Shape implements Named { /*SQUARE*/ }
            /*MAIN*/
            """;

    private static final String TESTS = """
            class CountTest { void runs() { Codes.count("a"); } }
            class SumTest { void runs() { Helper.help(); } }
            class FillsTest { void runs() { Index.get(); } }
            class UsesTest { void runs() { Index.get().contains("b"); } }
            class SquareTest { void runs() { new Square().area(); } }
            class LoadsTest { void runs() { Rates.ALL.of("a"); } }
            class RatesTest { void runs() { Rates.ALL.of("a"); } }
            class FixedTest { void runs() { Rates.fixed(); } }
            class TwiceTest { void runs() { Rates.twice(); } }
            class CheapTest { void runs() {} }
            class Helper { static void help() { Codes.later().run(); } }
            /*TESTS*/
            """;

    /** What each test class ran; the last is the cheapest. */
    private static final List<String> RAN = List.of(
            "CountTest#runs()V Codes#count(Ljava/lang/String;)I",
            "SumTest#runs()V Helper#help()V Codes#later()Ljava/lang/Runnable; Codes#lambda$later$N()V Codes#sum(II)I",
            "FillsTest#runs()V Index#get()Ljava/util/Collection; Index#build()Ljava/util/Collection;",
            "UsesTest#runs()V Index#get()Ljava/util/Collection;",
            "SquareTest#runs()V Square#<init>()V Shape#<init>()V Shape#area()I",
            "LoadsTest#runs()V Rates#of(Ljava/lang/String;)Ljava/util/List; Rates#load(Ljava/lang/String;)Ljava/util/List;",
            "RatesTest#runs()V Rates#of(Ljava/lang/String;)Ljava/util/List;",
            "FixedTest#runs()V Rates#fixed()I Rates#twice()I",
            "TwiceTest#runs()V Rates#twice()I",
            "CheapTest#runs()V");

    private static Path folder;
    private static TestReach base;

    @BeforeAll
    static void countTheBase(@TempDir Path scratch) throws IOException {
        folder = scratch;
        List<String> methods = RAN.stream()
                .flatMap(ran -> Stream.of(ran.split(" ")))
                .distinct()
                .toList();
        List<TestClass> classes = new ArrayList<>();
        for (String ran : RAN) {
            List<Integer> positions =
                    Stream.of(ran.split(" ")).map(methods::indexOf).toList();
            classes.add(new TestClass("", ran.substring(0, ran.indexOf('#')), 100 - classes.size(), positions, true));
        }
        base = new TestReach(
                classes,
                methods,
                Set.of("Codes#<clinit>()V", "Codes#known()Ljava/util/List;"),
                ClassOutline.of(build("", "")));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a method                 | text.length()  | text.length() + 1                       | CountTest
            a lambda                 | sum(1, 2)      | sum(1, 3)                               | SumTest
            a modifier               | static int sum | static synchronized int sum             | SumTest
            a comment                | /*CODES*/      | /* moves nothing */                     | CheapTest
            a method that is unused  | /*CODES*/      | int three() { return 3; }               | CheapTest
            an unused overload       | /*CODES*/      | static int sum(int a) { return a; }     | CheapTest
            a class that is unused   | /*MAIN*/       | class Other {}                          | CheapTest
            an override              | /*SQUARE*/     | int area() { return 4; }                | SquareTest
            a method above a default | /*SHAPE*/      | public int letters() { return 4; }      | SquareTest
            a method of Object       | /*SQUARE*/     | public int hashCode() { return 4; }     | SquareTest
            what fills a cache       | new HashSet    | new ArrayList                           | FillsTest UsesTest
            or that of a singleton   | new Vector     | new LinkedList                          | LoadsTest RatesTest
            a reader of a fixed map  | * twice()      | + twice()                               | FixedTest
            a test                   | count("a")     | count("b")                              | CheapTest CountTest
            a new test               | /*TESTS*/      | class NewTest { void runs() {} }        | CheapTest NewTest
            a constant               | MOST = 10      | MOST = 20                               | all
            an initialiser           | = known()      | = List.copyOf(known())                  | all
            one-time work            | "tea"          | "tea", "jam"                            | all
            a field                  | /*SQUARE*/     | int side;                               | all
            an annotation            | static int sum | @Deprecated static int sum              | all
            an annotated class       | /*MAIN*/       | @Deprecated class Other {}              | all
            a helper of the tests    | later().run()  | later()                                 | all
            """)
    void reaches(String edit, String old, String replacement, String expected) throws IOException {
        Optional<TestChoice> choice = TestChoice.of(base, build(old, replacement));

        assertThat(choice.map(found -> String.join(" ", found.classes())).orElse("all"))
                .as(edit)
                .isEqualTo(expected);
    }

    @Test
    void aClassWithAFailedTestAlwaysRuns() throws IOException {
        TestReach failed = base.updatedBy(Map.of(), build("", ""), Set.of("BrokenTest"));

        assertThat(TestChoice.of(failed, build("a + b", "b + a")).orElseThrow().classes())
                .containsExactly("BrokenTest", "SumTest");
    }

    @Test
    void aMethodThatHasLostItsTestMayRunInAnyOther() throws IOException {
        List<CompiledClass> withoutTest = build("", "");
        withoutTest.removeIf(type -> type.name().equals("FillsTest"));

        assertThat(base.updatedBy(Map.of(), withoutTest, Set.of()).outside())
                .contains("Index#build()Ljava/util/Collection;");
    }

    private static List<CompiledClass> build(String old, String replacement) throws IOException {
        Path classes = Sources.compile(
                Files.createTempDirectory(folder, "build").resolve("classes"),
                ".",
                Map.of("Main", MAIN.replace(old, replacement), "Tests", TESTS.replace(old, replacement)));
        List<CompiledClass> built = new ArrayList<>();
        for (Path file : FileTree.files(classes, "*.class")) {
            boolean ofTests = file.getFileName().toString().matches("(\\w+Test|Helper)\\.class");
            built.add(CompiledClass.of(Files.readAllBytes(file), ofTests).orElseThrow());
        }
        return built;
    }
}
