package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of every shape get a cost and a name of their own, and keep their baseline when that name changes. */
@Tag("ci")
class ShapesIT {
    private static final String SHAPES = "dev.postage.junit.samples.ShapeCosts";

    @TempDir
    private Path project;

    @Test
    void measuresOverloadsArgumentsAndInheritedNestedClasses() throws IOException, InterruptedException {
        Console.Ended ended = new Console(project, Map.of("CI", "true")).run(List.of(), "--select-class=" + SHAPES);
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.bytesOf(SHAPES + "#overloaded()")).isEqualTo("24.0");
        assertThat(ended.bytesOf(SHAPES + "#overloaded(TestInfo)")).isEqualTo("32.0");
        assertThat(ended.bytesOf(SHAPES + "$Inherited#nested")).isEqualTo("40.0");
        assertThat(ended.bytesOf(SHAPES + "#drains[small]")).isEqualTo("48.0");
        assertThat(ended.bytesOf(SHAPES + "#drains[large]")).isEqualTo("416.0");
    }

    @Test
    void measuresAndRenewsEachValueOfAParameterizedClassOnJUnit6() throws IOException, InterruptedException {
        String source = """
                package shop;
                import org.junit.jupiter.params.*;
                @ParameterizedClass @org.junit.jupiter.params.provider.ValueSource(ints = {%s})
                class SizeTest {
                    static Object kept;
                    @Parameter int size;
                    @dev.postage.junit.MessageCost(messages = 10) void adds() { kept = new int[size]; %s }
                }""";
        Console.Ended ended = compileAndRun("SizeTest", source.formatted("1, 100", ""));
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.bytesOf("shop.SizeTest#adds[1]")).isEqualTo("24.0");
        assertThat(ended.bytesOf("shop.SizeTest#adds[100]")).isEqualTo("416.0");

        Console.Ended renewed = compileAndRun(
                "SizeTest", source.formatted("100", "kept = new byte[64];"), "-Dpostage.cost=save-baseline");
        assertThat(renewed.exitCode()).as(renewed.out()).isZero();
        assertThat(renewed.out()).contains("Removed from the baselines: shop.SizeTest#adds[1]:");
        assertThat(baseline("SizeTest"))
                .content()
                .contains("#adds[100]")
                .containsPattern("steady \\d+ 2 496\n")
                .doesNotContain("#adds[1]");
    }

    @Test
    void namesArgumentsTheSameWhenOneIterationRunsAlone() throws IOException, InterruptedException {
        Console.Ended all = compileAndRun("PartTest", """
                package shop;
                import org.junit.jupiter.params.*;
                class PartTest {
                    static Object kept;
                    @ParameterizedTest(name = "{displayName} any") @org.junit.jupiter.params.provider.ValueSource(ints = {1, 100})
                    @dev.postage.junit.MessageCost(messages = 10) void adds(int size) { kept = new int[size]; }
                }""");
        assertThat(all.bytesOf("shop.PartTest#adds[#1]")).isEqualTo("24.0");
        String recorded = Files.readString(baseline("PartTest"));

        Console.Ended second = newestJUnit()
                .run(List.of("-Dpostage.cost=save-baseline"), "--select-iteration=method:shop.PartTest#adds(int)[1]");
        assertThat(second.bytesOf("shop.PartTest#adds[#2]")).isEqualTo("416.0");
        assertThat(baseline("PartTest")).hasContent(recorded);
    }

    @Test
    void comparesARenamedTestWithItsOldEntry() throws IOException, InterruptedException {
        String source = """
                package shop;
                class %s { @dev.postage.junit.MessageCost(messages = 10) void %s() { Till.add(); } }
                class Till { static Object kept; static void add() { kept = new int[4]; %s } }""";
        assertThat(compileAndRun("TillTest", source.formatted("TillTest", "adds", ""))
                        .exitCode())
                .isZero();

        Console.Ended grown = compileAndRun("TillTest", source.formatted("TillTest", "sums", "kept = new byte[64];"));
        assertThat(grown.exitCode()).as(grown.out()).isEqualTo(1);
        assertThat(grown.out())
                .contains("2.0 objects per message exceeds the limit of 1.0", "Compared with shop.TillTest#adds")
                .contains("\nTill.add(TillTest.java:3) allocates byte[]: +1 object");

        Files.delete(project.resolve("src/test/TillTest.java"));
        Files.delete(project.resolve("classes/shop/TillTest.class"));
        Console.Ended moved = compileAndRun("SumTest", source.formatted("SumTest", "sums", ""));
        assertThat(moved.exitCode()).as(moved.out()).isZero();
        assertThat(baseline("TillTest")).doesNotExist();
        assertThat(baseline("SumTest"))
                .content()
                .contains("shop.SumTest#sums", "code SumTest.sums ")
                .doesNotContain("TillTest");
    }

    @Test
    void acceptsOneCostAndStillFailsOnTheNext() throws IOException, InterruptedException {
        String source = """
                package shop;
                class TillTest { @dev.postage.junit.MessageCost(messages = 10) void adds() { Till.add(); } }
                class Till { static Object kept; static void add() { kept = new int[4]; %s } }""";
        compileAndRun("TillTest", source.formatted(""));
        String saved = Files.readString(baseline("TillTest"));

        String grown = source.formatted("kept = new byte[64];");
        Console.Ended accepted = compileAndRun("TillTest", grown, "-Dpostage.cost=accept");
        assertThat(accepted.exitCode()).as(accepted.out()).isZero();
        assertThat(baseline("TillTest")).hasContent(saved);
        assertThat(compileAndRun("TillTest", grown).exitCode()).isZero();

        Console.Ended further = compileAndRun("TillTest", source.formatted("kept = new byte[64]; kept = new long[8];"));
        assertThat(further.exitCode()).isEqualTo(1);
        assertThat(further.out()).contains("-Dpostage.cost=accept");
    }

    private Path baseline(String test) {
        return project.resolve("src/test/postage/shop." + test + ".txt");
    }

    private Console.Ended compileAndRun(String test, String source, String... options)
            throws IOException, InterruptedException {
        Path file = Files.createDirectories(project.resolve("src/test")).resolve(test + ".java");
        Files.writeString(file, source);
        String classPath = newestJUnit().classPath();
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                project.resolve("classes").toString(),
                                file.toString()))
                .isZero();
        return newestJUnit().run(List.of(options), "--select-class=shop." + test);
    }

    /** The build copies it; the module itself is compiled against the oldest. */
    private Console newestJUnit() {
        String classPath = String.join(
                File.pathSeparator,
                project.resolve("classes").toString(),
                Path.of("target/postage-junit.jar").toAbsolutePath().toString(),
                Path.of("target/newest-junit/junit-platform-console-standalone.jar")
                        .toAbsolutePath()
                        .toString());
        return new Console(project, Map.of(), classPath);
    }
}
