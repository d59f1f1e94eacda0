package dev.postage.gradle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real builds of two projects that load the plugin with different class loaders, with both of Gradle's caches and isolated projects on. */
@Tag("ci")
final class PostagePluginIT {
    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    private GradleBuild gradle;

    private static boolean hasGradle() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, "gradle")));
    }

    @BeforeAll
    static void requireGradle() {
        assumeTrue(hasGradle() || "true".equals(System.getenv("CI")), "Gradle is not on the PATH");
    }

    @AfterAll
    static void stopDaemon() throws Exception {
        if (hasGradle()) {
            new GradleBuild("gradle", home, home, Map.of()).stopDaemons();
        }
    }

    @BeforeEach
    void writeProjects() throws IOException {
        gradle = new GradleBuild("gradle", folder, home, Map.of());
        gradle.write("settings.gradle", "include 'till', 'shop'");
        gradle.write("gradle.properties", """
                org.gradle.caching=true
                org.gradle.configuration-cache=true
                org.gradle.unsafe.isolated-projects=true
                org.gradle.warning.mode=fail
                org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m
                """);
        gradle.write("till/build.gradle", script("", """
                dependencies { testImplementation %s }
                tasks.register('otherTest', Test) {
                    testClassesDirs = sourceSets.test.output.classesDirs
                    classpath = sourceSets.test.runtimeClasspath
                }
                tasks.withType(Test).configureEach {
                    useJUnitPlatform()
                    jvmArgs '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'
                }
                """.formatted(GradleBuild.jars("junit|opentest4j|apiguardian"))));
        gradle.write("shop/build.gradle", script("|opentest4j", "dependencies { implementation project(':till') }"));
        gradle.write("shop/postage.yaml", """
                schema: 2
                messages: 10
                scenarios:
                  - {name: row, main: Main, arguments: ["{n}"], delivery: Till#add}
                """);
        gradle.write("shop/src/main/java/Main.java", """
                class Main {
                    public static void main(String[] args) {
                        for (int i = Integer.parseInt(args[0]); i > 0; i--) Till.add();
                    }
                }""");
        writeTill("");
    }

    private static String script(String extraJars, String rest) {
        return "buildscript { dependencies { classpath %s } }\napply plugin: 'java'\napply plugin: 'dev.postage'\n%s"
                .formatted(GradleBuild.jars("gradle-plugin|plugin-support|cost-report" + extraJars), rest);
    }

    private void writeTill(String extra) throws IOException {
        gradle.write(
                "till/src/main/java/Till.java",
                "class Till { static Object kept; static void add() { kept = new int[4]; " + extra + " } }");
    }

    private void writeTest(String name) throws IOException {
        gradle.write(
                "till/src/test/java/TillTest.java",
                "class TillTest { @dev.postage.junit.MessageCost(messages = 10) void " + name + "() { Till.add(); } }");
    }

    private void writePlainTest() throws IOException {
        gradle.write("till/src/test/java/TillTest.java", """
                class TillTest {
                    @org.junit.jupiter.api.Test void adds() { for (int i = 0; i < 50; i++) Till.add(); }
                }""");
    }

    private String report() throws IOException {
        return Files.readString(folder.resolve("build/postage/report.html"));
    }

    @Test
    void checksScenariosAgainstTheirBaseline() throws Exception {
        assertThat(gradle.passes("postageCheck")).contains("No baseline found");
        assertThat(gradle.with("CI", "true").fails("postageCheck")).contains("neither a limit nor a baseline for row");
        assertThat(gradle.passes("postageSaveBaseline", "postageCheck"))
                .containsPattern("row .* 1\\.0 +32\\.0 .* pass");
        Path summary = folder.resolve("summary.md");
        assertThat(gradle.with("GITHUB_STEP_SUMMARY", summary.toString()).passes("check"))
                .contains(":shop:postageCheck UP-TO-DATE", "Wrote ");
        assertThat(summary).content().containsOnlyOnce("Postage, 1 scenario: 1 pass");

        writeTill("kept = new byte[64];");
        assertThat(gradle.with("GITHUB_ACTIONS", "true").fails("check", "--quiet"))
                .contains(
                        "\n::error ",
                        "Till.add(Till.java:1) allocates byte[]: +1 object",
                        ": each message allocates ",
                        "A message costs more than its limit");
        assertThat(report()).contains("112.0");

        gradle.passes("postageAccept", "postageCheck");
        writeTill("kept = new byte[64]; kept = new long[8];");
        assertThat(gradle.fails("postageCheck")).contains("If that is intended, run 'gradle postageAccept'");

        gradle.passes("postageFlame", "--scenario", "row");
        assertThat(folder.resolve("shop/build/postage/row.html")).content().contains("\"Till\"", "\"add()\"");
        assertThat(gradle.fails("postageFlame", "-Ppostage.scenario=column"))
                .contains("has a scenario named 'column'. Available scenarios: row (in :shop).");
        assertThat(gradle.fails("postageFlame", "-Ppostage.scenario=column"))
                .contains("Reusing configuration cache", "Available scenarios: row (in :shop).")
                .containsOnlyOnce("has a scenario named");
        assertThat(gradle.fails(":till:postageFlame", "--scenario", "row")).contains("has a scenario named 'row'");

        gradle.write("build.gradle", script("", "layout.buildDirectory = file('out')"));
        writeTill("");
        gradle.passes(":shop:check");
        assertThat(folder.resolve("out/postage/report.html")).content().contains("32.0");
    }

    @Test
    void runsEveryTaskOnTheOldestGradle(@TempDir Path oldestHome) throws Exception {
        String installation = System.getenv("OLDEST_GRADLE_HOME");
        String jdk = System.getenv("JAVA17_HOME");
        String advice =
                "Set OLDEST_GRADLE_HOME to Gradle " + GradleSupport.OLDEST + ", and JAVA17_HOME to a JDK for it";
        assumeTrue((installation != null && jdk != null) || "true".equals(System.getenv("CI")), advice);
        assertThat(new String[] {installation, jdk}).as(advice).doesNotContainNull();
        gradle = new GradleBuild(
                Path.of(installation, "bin", "gradle").toString(), folder, oldestHome, Map.of("JAVA_HOME", jdk));
        assertThat(gradle.passes("--version")).contains("Gradle " + GradleSupport.OLDEST);
        try {
            runEveryTask();
        } finally {
            gradle.stopDaemons();
        }
    }

    private void runEveryTask() throws Exception {
        gradle.write("gradle.properties", "org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        gradle.write("build.gradle", "layout.buildDirectory = file('out')");
        writePlainTest();
        assertThat(gradle.passes("postageSaveBaseline", "postageSaveTestBaseline", "postageFlame", "--scenario=row"))
                .containsPattern("row .* 1\\.0 +32\\.0 ");
        assertThat(folder.resolve("shop/build/postage/row.html")).isNotEmptyFile();

        writeTill("kept = new byte[64];");
        assertThat(gradle.fails("postageCheck", "postageCheckTests", "-Ppostage.strict", "--continue"))
                .contains("A message costs more than its limit", "A test costs more than its limit");
        assertThat(folder.resolve("out/postage/report.html")).content().contains("112.0", "TillTest");
    }

    @Test
    void checksPlainTestsAgainstTheirBaseline() throws Exception {
        Files.writeString(
                folder.resolve("till/build.gradle"),
                """
                layout.buildDirectory = file('build, too')
                sourceSets.create('extra')
                dependencies { testImplementation sourceSets.extra.output }
                apply plugin: 'jacoco'
                dependencies { jacocoAgent %s }
                test.jacoco.destinationFile = file('test.exec')
                """.formatted(GradleBuild.jars("org.jacoco.agent")),
                StandardOpenOption.APPEND);
        writePlainTest();
        gradle.write("till/src/extra/java/Unused.java", "class Unused {}");
        assertThat(gradle.passes("postageSaveTestBaseline", "-Ppostage.strict"))
                .contains("Nothing to do: no tests ran in [:shop:test]");
        assertThat(folder.resolve("till/baselines/main.tests"))
                .content()
                .contains("TillTest.adds", "Unused")
                .doesNotContain("jacoco");
        assertThat(folder.resolve("till/test.exec")).isNotEmptyFile();
        assertThat(gradle.passes("clean", ":till:check", "-Ppostage.countTests"))
                .contains(":till:test FROM-CACHE", ":till:postageCheckTests", "(exit code 0)");

        writeTill("kept = new byte[64];");
        assertThat(gradle.fails("clean", ":till:check", "-Ppostage.countTests"))
                .contains("Reusing configuration cache", "A test costs more than its limit");
        assertThat(report()).contains("TillTest");
        assertThat(gradle.passes(":till:postageCheckTests", "-Ppostage.strict=false"))
                .contains("1 notice");
        assertThat(gradle.passes(":till:postageCheckTests", "-x", ":till:test"))
                .contains("Nothing to do: no tests ran in [:till:test]");
    }

    @Test
    void rerunsTestsWhenTheirVerdictCanChange() throws Exception {
        writeTest("adds");
        Path baseline = folder.resolve("till/src/test/postage/TillTest.txt");
        gradle.passes("test");
        Files.delete(baseline);
        assertThat(gradle.with("CI", "true").fails("test"))
                .contains("Reusing configuration cache", ":till:test FAILED");
        gradle.passes("test");
        assertThat(baseline).exists();

        gradle.passes("test", "otherTest");
        assertThat(report()).contains(":till:test", ":till:otherTest");
        assertThat(gradle.passes("clean", "test")).contains(":till:test FROM-CACHE");
        assertThat(report()).contains("TillTest#adds").doesNotContain("otherTest");

        writeTest("sums");
        gradle.passes("test", "-Ppostage.cost=save-baseline");
        assertThat(report()).contains("TillTest#sums").doesNotContain("TillTest#adds");
        gradle.passes("test", "-Dpostage.cost=skip");
        assertThat(folder.resolve("build/postage/report.html")).doesNotExist();
    }
}
