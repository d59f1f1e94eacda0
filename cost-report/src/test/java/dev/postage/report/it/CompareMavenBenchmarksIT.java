package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One comparison of a Maven project that has benchmarks in the main code of one module, and among the tests of another.
 */
@Tag("ci")
final class CompareMavenBenchmarksIT {
    private static final String ALLOCATES = """
            package core;
            public class %s {
                static Object kept;
                public static void add() { for (int i = 0; i < [[10|%d]]; i++) kept = new int[4]; }
            }
            """;
    private static final String SPINS =
            "package core; public class %s { public static void open() { for (int i = 0; i < [[20|10]]; i++); } }";

    private static final String BENCH = """
            package bench;
            import org.openjdk.jmh.annotations.Benchmark;
            public class %s {
                %s
            }
            """;

    private static final Map<String, String> FILES = Map.of(
            "core/src/main/java/core/Till.java", ALLOCATES.formatted("Till", 11),
            "core/src/main/java/core/Shelf.java", ALLOCATES.formatted("Shelf", ShopProject.MANY),
            "core/src/main/java/core/Drawer.java", SPINS.formatted("Drawer"),
            "core/src/main/java/core/Lid.java", SPINS.formatted("Lid"),
            "bench/src/main/java/bench/TillBench.java", BENCH.formatted("TillBench", """
                    @Benchmark public void adds() { core.Till.add(); }
                    @Benchmark public void breaks() { throw new IllegalStateException("closed"); }
                    """),
            "bench/src/main/java/bench/ShelfBench.java",
                    BENCH.formatted("ShelfBench", "@Benchmark public void fills() { core.Shelf.add(); }"),
            "bench/src/main/java/bench/DrawerBench.java",
                    BENCH.formatted("DrawerBench", "@Benchmark public void opens() { core.Drawer.open(); }"),
            "bench/src/main/java/bench/OtherBench.java",
                    BENCH.formatted("OtherBench", "@Benchmark public void idles() {}"),
            "checks/src/test/java/shop/Base.java", "package shop; public class Base {}",
            "checks/src/test/java/shop/Bench.java", JmhProject.source("""
                    @State(Scope.Group) public static class Shared { @Param({"1", "2", "3"}) public int size; }
                    @Benchmark public void alone() { core.Lid.open(); }
                    @Benchmark @Group("pair") public void reads(Shared shared) { core.Lid.open(); }
                    @Benchmark @Group("pair") public void writes(Shared shared) { core.Lid.open(); }
                    """));

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "core", "bench", "checks");
        shop.sh("rm -r */src");
        shop.addToPom("</properties>", "<maven.compiler.proc>full</maven.compiler.proc>");
        String libraries = MavenShop.dependency("com.acme:core:1")
                + MavenShop.dependency("org.openjdk.jmh:jmh-core:" + JmhProject.NEWEST)
                + MavenShop.dependency("org.openjdk.jmh:jmh-generator-annprocess:" + JmhProject.NEWEST);
        for (String module : List.of("bench", "checks")) {
            shop.write(module + "/pom.xml", MavenShop.MODULE.formatted(module, libraries, ""));
        }
        new TwoCommits(FILES).commitAndEdit(shop);

        found = ComparisonResult.of(shop, ".", 3, "--verbose", "--all-benchmarks");
    }

    @Test
    void measuresWhatAChangeReaches() {
        assertThat(found.run().err()).doesNotContain("  | ");
        assertThat(found.run().out())
                .contains("bench.TillBench#adds", "11 objects instead of 10", "Till.add(Till.java:4)", "skipped 1 of 5")
                .containsPattern("Till.add\\S+ +bench.TillBench#adds +[0-9,]+ +86 -> 94 +10 -> 11 ")
                .containsPattern("Drawer.open\\S+ +bench.DrawerBench#opens +[0-9,]+ +106 -> 56 ")
                .doesNotContain("idles");
    }

    @Test
    void failsOnlyTheBenchmarksThatHaveGrown() {
        assertThat(found.run().out()).contains("2 pass (improved), 2 fail");
    }

    @Test
    void namesABenchmarkThatFailsOnBothSides() {
        assertThat(found.run().out()).contains("bench.TillBench#breaks was not checked", "IllegalStateException");
    }

    @Test
    void findsBenchmarksAmongTheTestsAndNamesAGroupOnceForAllItsParameters() {
        assertThat(found.run().out())
                .containsPattern("Lid.open\\S+ +shop.Bench#alone +[0-9,]+ +106 -> 56 ")
                .containsOnlyOnce("@Group")
                .contains("NOT CHECKED, because a @Group of threads cannot be counted: shop.Bench#pair.");
    }

    @Test
    void shortensTheRunsOfABenchmarkThatHasBecomeFarMoreExpensive() {
        assertThat(found.run().out()).contains("bench.ShelfBench#fills", "1,000,000 objects instead of 10");
        assertThat(found.report().measured())
                .filteredOn(row -> row.name().equals("bench.ShelfBench#fills"))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.messages()).isEqualTo(10);
                    assertThat(row.culprits().lines().getFirst().method()).isEqualTo("add");
                });
    }
}
