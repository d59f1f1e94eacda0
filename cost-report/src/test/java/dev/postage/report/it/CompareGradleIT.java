package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One comparison of a Gradle build, each of whose projects has something unusual. Only its benchmark fails. */
@Tag("ci")
final class CompareGradleIT {
    private static final String TOOLCHAIN = "java.toolchain.languageVersion = JavaLanguageVersion.of(%s)\n";

    /** The checkout must keep the folder's name, which Gradle gives to the root project. */
    private static final String SETTINGS = """
            assert rootProject.name == 'shop'
            include 'old', 'upgraded', 'flaky', 'core', 'bench'
            includeBuild 'tool'
            """;

    /**
     * Compiles only if Postage neither skips the task that looks like a check, nor passes its own options to the JVM.
     */
    private static final String FLAKY = """
            buildscript {
                repositories { mavenLocal(); mavenCentral() }
                dependencies { classpath 'org.gradle:test-retry-gradle-plugin:1.6.6' }
            }
            apply plugin: 'org.gradle.test-retry'
            test.retry.maxRetries = 2
            tasks.register('pmdPrepare') {
                doLast { file('src/main/java/flaky/Made.java').text = 'package flaky; class Made {}' }
            }
            compileJava.dependsOn 'pmdPrepare'
            compileJava.doFirst { assert !System.getenv('JAVA_TOOL_OPTIONS')?.contains('TieredStopAtLevel') }
            """;

    private static final Map<String, String> FILES = Map.of(
            "settings.gradle",
            SETTINGS,
            "tool/settings.gradle",
            "// a build of its own",
            "upgraded/build.gradle",
            TOOLCHAIN.formatted("[[21|25]]"),
            "flaky/build.gradle",
            FLAKY,
            "core/build.gradle",
            TOOLCHAIN.formatted("[[21|17]]"),
            "bench/build.gradle",
            TOOLCHAIN.formatted("[[21|17]]") + GradleShop.benchmarksIn("speed"),
            "bench/src/speed/java/bench/TillBench.java",
            """
            package bench;
            public class TillBench { @org.openjdk.jmh.annotations.Benchmark public void adds() { core.Till.add(); } }
            """);

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        ShopProject shop = GradleShop.withProjects(folder, "old", "upgraded", "flaky", "core", "tool");
        GradleShop.testOnJava11(shop, "old");
        shop.test("upgraded", "test", "TillTest", "Till.add();");
        shop.test("flaky", "test", "TillTest", """
                new Made();
                if (new java.io.File("%s").createNewFile()) throw new AssertionError();
                Till.add();
                """.formatted(folder.resolve("ran")));
        new TwoCommits(FILES).commitAndEdit(shop);
        shop.till("flaky", ShopProject.FEW + 2);
        shop.till("core", ShopProject.FEW + 1);
        shop.till("tool", ShopProject.MANY);

        found = ComparisonResult.of(shop, ".", 3, "--", "test", "slowTest");
    }

    @Test
    void checksAndPassesAllTests() {
        assertThat(found.uncheckedTests()).isEmpty();
        assertThat(found.report().suites()).map(TestSuite::outcome).containsOnly(ExitCode.WITHIN_LIMITS);
    }

    @Test
    void runsOtherTasksAndOldToolchainsOnASupportedJdk() {
        assertThat(found.sentences()).contains("Tests for Java 11 ran on Java");
        assertThat(found.checkedTests()).contains("old.TillTest.adds", "old.SlowTest.adds");
    }

    @Test
    void followsANewToolchain() {
        assertThat(found.sentences()).contains("Both ran on Java 25");
        assertThat(found.checkedTests()).contains("upgraded.TillTest.adds");
    }

    @Test
    void namesAChangedIncludedBuild() {
        assertThat(found.sentences()).contains("their own tests were NOT CHECKED: tool.");
    }

    @Test
    void buildsEachSideWithoutShortcutsAndComparesATestThatGradleHasRetried() {
        assertThat(found.checkedTests()).contains("flaky.TillTest.adds");
        assertThat(found.sentences()).contains("Till.add(Till.java:4) tests 1 86 -> 102");
    }

    @Test
    void runsTheBenchmarksOfAnySourceSetOnTheNewerToolchain() {
        assertThat(found.run().err().lines().filter(line -> line.startsWith("  | ")))
                .as("only the retried test is quoted")
                .containsOnly("  | java.lang.AssertionError");
        assertThat(found.sentences())
                .contains("11 objects instead of 10", "Till.add(Till.java:4) allocates int[]", "Both ran on Java 21");
    }
}
