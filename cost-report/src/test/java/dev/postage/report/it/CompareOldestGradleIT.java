package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.Unchecked;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One comparison with the oldest supported Gradle, each of whose projects has something unusual. */
@Tag("ci")
final class CompareOldestGradleIT {
    private static final Map<String, String> FILES = Map.of(
            "tool/build.gradle",
            """
            sourceSets { testkit; variant; admin }
            sourceSets.test.java.destinationDirectory.set(file('compiled/checks'))
            jar { from sourceSets.testkit.output }
            dependencies { testImplementation sourceSets.testkit.output, sourceSets.variant.output }
            """,
            "tool/src/variant/java/tool/Till.java",
            "package tool; public class Till { public static void add() {} }",
            "tool/src/testkit/java/Kit.java",
            "class Kit { int size() { return [[1|2]]; } }",
            "tool/src/admin/java/Admin.java",
            "class Admin { [[|int users;]] }",
            "old/src/main/java/Note.java",
            "class Note {} // [[|an edit, so that the tests of this project run]]",
            "core/src/main/java/core/Drawer.java",
            "package core; public class Drawer { public static void open() { for (int i = 0; i < [[20|10]]; i++); } }",
            "bench/build.gradle",
            GradleShop.benchmarksIn("jmh"),
            "bench/src/jmh/java/bench/DrawerBench.java",
            """
            package bench;
            public class DrawerBench { @org.openjdk.jmh.annotations.Benchmark public void opens() { core.Drawer.open(); } }
            """);

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        ShopProject shop = GradleShop.withProjects(folder, "tool", "old", "core", "bench");
        shop.write("gradlew", "exec " + GradleShop.OLDEST_GRADLE + " \"$@\"");
        shop.test("tool", "test", "TillTest", "Till.add();");
        GradleShop.testOnJava11(shop, "old");
        new TwoCommits(FILES).commitAndEdit(shop);
        shop.test("tool", "test", "TillTest", "for (int i = 0; i < 100_000; i++) Till.add();");

        found = ComparisonResult.of(shop, ".", 4, "--require-checked", "--verbose", "--", "test", "slowTest");
    }

    @Test
    void asksTheBuildForItsFolders() {
        assertThat(found.sentences())
                .contains("Kit.size", "tool/src/admin/java")
                .doesNotContain("Till.add(");
        assertThat(found.uncheckedTests()).containsExactly(Map.entry("tool.TillTest.adds", Unchecked.EDITED));
    }

    @Test
    void doesNotPassAnUncheckedMethodIfTheUserRequiresACheck() {
        assertThat(found.report().suites())
                .flatMap(suite -> suite.checked().missing().gapRules())
                .contains("required");
    }

    @Test
    void runsOtherTasksAndOldToolchainsOnASupportedJdk() {
        assertThat(found.sentences()).contains("Tests for Java 11 ran on Java");
        assertThat(found.checkedTests()).containsExactlyInAnyOrder("old.TillTest.adds", "old.SlowTest.adds");
    }

    @Test
    void findsTheJmhSourceSet() {
        assertThat(found.run().err()).doesNotContain("  | ");
        assertThat(found.run().out()).containsPattern("Drawer.open.* 106 -> 56 ");
    }
}
