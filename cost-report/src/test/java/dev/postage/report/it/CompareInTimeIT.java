package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares commits of real builds that have tests and benchmarks, within a budget or until a signal stops the command. */
@Tag("ci")
final class CompareInTimeIT {
    private static final int TERMINATED = 143;

    @TempDir
    private Path folder;

    /** The smallest budget pays for four cases. */
    @Test
    void measuresTheBenchmarksOfChangedCodeFirstAndBuildsACachedBaseOnlyOnce() throws Exception {
        ShopProject shop = mavenShop("""
                @State(Scope.Thread) public static class Order { @Param({"1", "2", "3", "4"}) public int size; }
                @Benchmark public Object about() { return core.Till.class; }
                @Benchmark public void sells(Order order) { core.Till.add(); }
                """);
        shop.till("core", 11);

        CommandLineRun run = shop.compareIn(".", "--json", json().toString()).ends(3);

        Result report = ReportDocument.read(Files.readString(json())).result();
        assertThat(report.measured().get(0).name()).isEqualTo("shop.Bench#sells[size=4]");
        assertThat(report.measured()).allMatch(each -> each.name().contains("sells"));
        int rest = 5 - report.measured().size();
        assertThat(report.differences().orElseThrow().benchmarksOverBudget())
                .hasSize(rest)
                .contains("shop.Bench#about");
        assertThat(run.out()).contains("add --all-benchmarks").containsPattern(rest + " benchmarks? not checked");
        assertThat(run.err()).containsSubsequence("after the tests: 1 test", "11 objects instead of 10");
        assertThat(builds()).hasSize(2);

        CommandLineRun all = shop.compareIn(".", "--all-benchmarks");

        assertThat(all.ends(3).out()).contains("5 scenarios: 1 pass, 4 fail").doesNotContain("not checked");
        assertThat(builds()).hasSize(3);
    }

    @Test
    void reportsTheTestsIfItIsStoppedDuringTheBenchmarks() throws Exception {
        Path started = folder.resolve("started");
        ShopProject shop = mavenShop("""
                @Setup public void hangs() throws Exception { new java.io.File("%s").createNewFile(); Thread.sleep(600_000); }
                @Benchmark public void sells() { core.Till.add(); }
                """.formatted(started));
        shop.till("core", ShopProject.MANY);
        shop.write(".gitignore", "/out\n/err\n/temporary\n/summary.md\n");
        CommandLineProcess postage = CommandLineProcess.start(
                folder.resolve("shop"),
                List.of(),
                Map.of("POSTAGE_PROGRESS", "on", "POSTAGE_CACHE", shop.warmCache()),
                "compare",
                "main",
                "--json",
                json().toString());
        await().atMost(Duration.ofMinutes(5))
                .until(() -> Files.exists(started) || !postage.process().isAlive());
        assertThat(postage.err())
                .containsSubsequence(
                        "] run 1, to count your change: building the working tree",
                        "] run 1, to count your change: testing the working tree",
                        ", to confirm a higher cost: testing 1 class of the working tree",
                        "after the tests: 1 test: 1 fail",
                        "core.Till.add(Till.java:4) has changed",
                        "] measuring the benchmarks of main");

        postage.process().destroy();

        assertThat(postage.ends(TERMINATED).out())
                .contains("core.Till.add(Till.java:4) has changed", "Postage-Accept: core.Till#add")
                .contains("benchmarks: not finished, because the command was stopped")
                .endsWith("(stopped)\n");
        Result report = ReportDocument.read(Files.readString(json())).result();
        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.suites()).hasSize(1);
    }

    @Test
    void cachesOnlyTheTasksThatGradleTestRunsAndRestoresTheJarsOfTheBase() throws Exception {
        ShopProject shop = GradleShop.withProjects(folder, "core", "bench", "tool");
        shop.write("gradlew", logging("gradle"));
        shop.write(
                "core/build.gradle",
                "tasks.register('stagingTest', Test) { providers.gradleProperty('stagingUrl').get() }");
        shop.write("tool/build.gradle", """
                test.enabled = false
                tasks.register('slowTest', Test) {
                    testClassesDirs = sourceSets.test.output.classesDirs
                    classpath = sourceSets.test.runtimeClasspath
                }
                """);
        shop.test("tool", "test", "TillTest", "Till.add();");
        shop.write("bench/build.gradle", GradleShop.benchmarksIn("jmh"));
        commit(shop, "bench/src/jmh", "@Benchmark public void sells() { core.Till.add(); }");
        assertThat(shop.compareIn(".").ends(0).out()).contains("1 test: 1 pass");
        shop.till("core", 11);

        CommandLineRun run = shop.compareIn(".").ends(3);

        assertThat(run.err()).contains("reusing the counts of main");
        assertThat(run.out()).contains("11 objects instead of 10", "Till.java:4", "1 test: 1 notice");
        assertThat(builds()).hasSize(2);
    }

    private ShopProject mavenShop(String benchmarks) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.write("mvnw", logging("mvn"));
        shop.write(".mvn/jvm.config", ShopProject.BUILD_JVM);
        String dependency =
                "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>";
        shop.write("pom.xml", """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                    <maven.compiler.proc>full</maven.compiler.proc>
                  </properties>
                  <dependencies>%s%s</dependencies>
                  <build><sourceDirectory>core/src/main/java</sourceDirectory><testSourceDirectory>core/src/test/java</testSourceDirectory></build>
                </project>
                """.formatted(
                        dependency.formatted("junit", "junit", "4.13.2"),
                        dependency.formatted("org.openjdk.jmh", "jmh-generator-annprocess", JmhProject.NEWEST)));
        commit(shop, "core/src/test", benchmarks);
        return shop;
    }

    private static void commit(ShopProject shop, String benchmarkSources, String benchmarks) throws Exception {
        shop.till("core", 10);
        shop.test("core", "test", "TillTest", "Till.add();");
        shop.write(
                benchmarkSources + "/java/shop/Bench.java",
                JmhProject.source(benchmarks).replace(" extends Base", ""));
        shop.commit();
    }

    /** A wrapper that notes each build. */
    private String logging(String tool) {
        return "echo built >> '" + folder.resolve("builds") + "'\nexec " + tool + " \"$@\"\n";
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(folder.resolve("builds"));
    }

    private Path json() {
        return folder.resolve("out.json");
    }
}
