package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A method that only another class file shows to be a test is counted like any other test. */
@Tag("ci")
class IndirectTestsIT {
    private static final String JUNIT = """
            import java.lang.annotation.*;
            import org.junit.jupiter.api.*;
            @Retention(RetentionPolicy.RUNTIME) @Test @Fast @interface Unit {}
            @Retention(RetentionPolicy.RUNTIME) @Unit @interface Fast {}
            @Retention(RetentionPolicy.RUNTIME) @TestFactory @interface Factory {}
            class Till {
                Object made;
                @BeforeEach void prepares() {}
                @Test void direct() { made = new byte[64]; }
                @Fast void composed() { made = new byte[64]; }
                @Factory DynamicTest makes() { return DynamicTest.dynamicTest("one", () -> {}); }
            }
            """;

    private static final String TEST_NG = """
            import org.testng.annotations.*;
            public class Till extends Middle {
                Object made;
                @BeforeMethod public void prepares() { helps(); }
                void helps() {}
                @Test public void direct() { made = new byte[64]; }
                public void implicit() { made = new byte[64]; }
                public static void main(String[] arguments) {
                    var tests = new org.testng.TestNG(false);
                    tests.setTestClasses(new Class<?>[] {Till.class});
                    tests.run();
                }
            }
            class Middle extends Base {}
            """;

    private static final String JUNIT_3 = """
            import junit.framework.*;
            public class Till extends Base {
                public Till(String name) { super(name); }
                public static void testAll() { made = new byte[64_000]; }
                public void test() { made = new byte[64]; }
                public void checks() { made = new byte[64_000]; }
                @org.junit.Test public void annotated() { made = new byte[64_000]; }
                public static Test suite() {
                    TestSuite all = new TestSuite(Till.class);
                    all.addTest(new Till("checks"));
                    all.addTest(new Till("annotated"));
                    all.addTest(new TestCase("own body") {
                        @Override protected void runTest() { made = new byte[64_000]; }
                    });
                    return all;
                }
            }
            """;

    private static final String JUNIT_3_BASE = """
            public abstract class Base extends junit.framework.TestCase {
                static Object made;
                Base(String name) { super(name); }
                @Override protected void runTest() throws Throwable { super.runTest(); }
                public static void testInherited() { made = new byte[64_000]; }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void followsComposedAnnotations() throws IOException {
        Map<String, PointCounts.Cost> tests =
                count(JUNIT, "org.junit.platform.console.ConsoleLauncher", "execute", "-c", "Till");
        assertThat(tests).containsOnlyKeys("direct", "composed", "makes -- one");
        assertThat(tests.get("composed")).isEqualTo(tests.get("direct"));
    }

    @Test
    void followsTestNgsSuperclassesEvenIfTheClassIsCached() throws IOException {
        assertThat(count(TEST_NG + "class Base {}", "Till")).containsOnlyKeys("direct");
        Map<String, PointCounts.Cost> tests = count(TEST_NG + "@Test class Base {}", "Till");
        assertThat(tests).containsOnlyKeys("direct", "implicit");
        assertThat(tests.get("implicit")).isEqualTo(tests.get("direct"));
    }

    @Test
    void countsEveryKindOfJUnit3TestOnceInTheVintageEngine() throws IOException {
        Files.writeString(folder.resolve("Base.java"), JUNIT_3_BASE);

        Map<String, PointCounts.Cost> tests =
                count(JUNIT_3, "org.junit.platform.console.ConsoleLauncher", "execute", "-c", "Till");

        assertThat(tests).containsOnlyKeys("test", "testAll", "testInherited", "checks", "annotated", "own body");
        assertThat(tests.remove("test").bytes()).as("without reflection").isEqualTo(80);
        assertThat(tests.values()).allSatisfy(cost -> assertThat(cost.bytes()).isGreaterThan(64_000));
        assertThat(CountsReader.read(folder.resolve("run.counts")).points()).allMatch(test -> test.runs() == 1);
    }

    private Map<String, PointCounts.Cost> count(String source, String... program) throws IOException {
        Path out = folder.resolve("run.counts");
        String agent = "-javaagent:" + ChildRun.AGENT + "=out=" + out + ",woven=" + folder;
        List<String> words = new ArrayList<>(List.of(agent, "-cp", compile(source)));
        words.addAll(List.of(program));
        ChildJvm.runTool(TestJdk.tested(), words, folder);
        RawCounts counts = CountsReader.read(out);
        assertThat(counts.coverage().failed()).isEmpty();
        return counts.points().stream().collect(Collectors.toMap(PointCounts::sourceName, PointCounts::first));
    }

    /** Returns the class path, which has a space in it and a file that is no jar. */
    private String compile(String source) throws IOException {
        String classes = folder.resolve("a shop/test-classes").toString();
        String file = Files.writeString(folder.resolve("Till.java"), source).toString();
        String jars = Stream.of("spock", "supported-libraries", "libraries")
                .flatMap(name -> Stream.of(new File("target", name).listFiles()))
                .filter(jar -> jar.getName().matches("(junit-platform|testng|jcommander|slf4j-api).*"))
                .map(File::getPath)
                .collect(Collectors.joining(File.pathSeparator));
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(
                        System.out,
                        System.err,
                        "--release",
                        "17",
                        "-cp",
                        jars + File.pathSeparator + folder,
                        "-d",
                        classes,
                        file))
                .isZero();
        return String.join(File.pathSeparator, classes, file, jars);
    }
}
