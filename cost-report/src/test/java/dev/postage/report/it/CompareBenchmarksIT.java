package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares benchmarks between commits of real Maven and Gradle builds, and between releases of a library. */
@Tag("ci")
final class CompareBenchmarksIT {
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>%s</artifactId><version>1</version>
              <properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target></properties>
              %s
            </project>
            """;
    private static final String DEPENDENCY =
            "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"main", "test"})
    void measuresWhatAChangeReachesInAMavenModule(String sourceSet) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        shop.write(
                "pom.xml",
                POM.formatted(
                        "shop",
                        "<packaging>pom</packaging><modules><module>core</module><module>bench</module></modules>"));
        shop.write("core/pom.xml", POM.formatted("core", ""));
        shop.write(
                "bench/pom.xml",
                POM.formatted(
                        "bench",
                        "<dependencies>" + DEPENDENCY.formatted("com.acme", "core", "1")
                                + DEPENDENCY.formatted("org.openjdk.jmh", "jmh-core", JmhProject.NEWEST)
                                + DEPENDENCY.formatted("org.openjdk.jmh", "jmh-generator-annprocess", JmhProject.NEWEST)
                                + "</dependencies>"));

        comparesTheTill(shop, "bench/src/" + sourceSet);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gradle", "\"$OLDEST_GRADLE_HOME/bin/gradle\""})
    void findsGradlesJmhSourceSet(String gradle) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.write("gradlew", "exec " + gradle + " \"$@\"");
        shop.write("settings.gradle", "include 'core', 'bench'");
        shop.write(
                "gradle.properties",
                "org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m");
        shop.write("bench/build.gradle", """
                sourceSets { jmh }
                dependencies {
                    jmhImplementation project(':core'), 'org.openjdk.jmh:jmh-core:%1$s'
                    jmhAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:%1$s'
                }
                """.formatted(JmhProject.NEWEST));
        shop.write(
                "build.gradle", "subprojects { apply plugin: 'java'; repositories { mavenLocal(); mavenCentral() } }");

        comparesTheTill(shop, "bench/src/jmh");
    }

    private static void comparesTheTill(ShopProject shop, String sources) throws Exception {
        shop.till("core", 10);
        shop.write(sources + "/java/bench/TillBench.java", """
                package bench;
                public class TillBench {
                    @org.openjdk.jmh.annotations.Benchmark public void adds() { core.Till.add(); }
                    @org.openjdk.jmh.annotations.Benchmark public void breaks() { throw new IllegalStateException("closed"); }
                }
                """);
        shop.write(
                sources + "/java/bench/OtherBench.java",
                "package bench; public class OtherBench { @org.openjdk.jmh.annotations.Benchmark public void idles() {} }");
        String drawer =
                "package core; public class Drawer { public static void open() { for (int i = 0; i < %d; i++); } }";
        String opens = "package bench; public class DrawerBench { @org.openjdk.jmh.annotations.Benchmark"
                + " public void opens() { core.Drawer.open(); } }";
        shop.write("core/src/main/java/core/Drawer.java", drawer.formatted(20));
        shop.write(sources + "/java/bench/DrawerBench.java", opens);
        shop.commit();
        shop.till("core", 11);
        shop.write("core/src/main/java/core/Drawer.java", drawer.formatted(10));

        CommandLineRun run = shop.compareIn(".", "--verbose").ends(3);

        assertThat(run.err()).doesNotContain("  | ");
        assertThat(run.out())
                .contains(
                        "bench.TillBench#adds",
                        "11 objects instead of 10",
                        "Till.add(Till.java:4)",
                        "skipped 1 of 4",
                        "bench.TillBench#breaks was not checked",
                        "closed")
                .containsPattern("Till.add\\S+ +bench.TillBench#adds +[0-9,]+ +86 -> 94 +10 -> 11 ")
                .containsPattern("Drawer.open\\S+ +bench.DrawerBench#opens +[0-9,]+ +106 -> 56 ")
                .doesNotContain("idles");
    }

    @Test
    void runsBothSidesOnTheNewerToolchain() throws Exception {
        ShopProject shop = new ShopProject(folder);
        String script = """
                plugins { id 'java' }
                repositories { mavenLocal(); mavenCentral() }
                java.toolchain.languageVersion = JavaLanguageVersion.of(%d)
                sourceSets { main.java.srcDir 'core/src/main/java'; speed }
                dependencies {
                    speedImplementation sourceSets.main.output, 'org.openjdk.jmh:jmh-core:%2$s'
                    speedAnnotationProcessor 'org.openjdk.jmh:jmh-generator-annprocess:%2$s'
                }
                """;
        shop.write("gradle.properties", "org.gradle.java.installations.paths=" + TestedJava.home(21));
        shop.write("build.gradle", script.formatted(21, JmhProject.NEWEST));
        shop.write("src/speed/java/bench/TillBench.java", """
                package bench;
                public class TillBench { @org.openjdk.jmh.annotations.Benchmark public void adds() { core.Till.add(); } }
                """);
        shop.till("core", 10);
        shop.commit();
        shop.write("build.gradle", script.formatted(17, JmhProject.NEWEST));
        shop.till("core", 11);

        assertThat(shop.compareIn(".").ends(3).out()).contains("11 objects instead of 10", "Both ran on Java 21");
    }

    @Test
    void namesAGroupOfThreadsOnceForAllItsParameters() throws Exception {
        ShopProject shop = new ShopProject(folder);
        writePomWithJmh(shop);
        String source = JmhProject.source("""
                @State(Scope.Group) public static class Shared { @Param({"1", "2", "3"}) public int size; }
                static int more(int size) { return size + 1; }
                @Benchmark public int alone() { return more(1); }
                @Benchmark @Group("pair") public int reads(Shared shared) { return more(shared.size); }
                @Benchmark @Group("pair") public int writes(Shared shared) { return more(shared.size); }
                """);
        shop.write("src/main/java/shop/Base.java", "package shop; public class Base {}");
        shop.write("src/main/java/shop/Bench.java", source);
        shop.commit();
        shop.write("src/main/java/shop/Bench.java", source.replace("size + 1", "size + 2"));

        assertThat(shop.compareIn(".").ends(0).out())
                .containsOnlyOnce("@Group")
                .contains("NOT CHECKED, because a @Group of threads cannot be counted: shop.Bench#pair.");
    }

    @Test
    void failsIfABenchmarkOverflowsTheStackOnBothSides() throws Exception {
        ShopProject shop = new ShopProject(folder);
        writePomWithJmh(shop);
        String source = JmhProject.source("@Benchmark public int deep() { return 1 + deep(); }");
        shop.write("src/main/java/shop/Base.java", "package shop; public class Base {}");
        shop.write("src/main/java/shop/Bench.java", source);
        shop.commit();
        shop.write("src/main/java/shop/Bench.java", source.replace("1 +", "2 +"));

        assertThat(shop.compareIn(".").ends(1).out()).contains("StackOverflowError", "also fails with");
    }

    @Test
    void comparesTwoReleasesOfALibrary(@TempDir Path home) throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        Files.writeString(folder.resolve("Bench.java"), JmhProject.source("""
                io.micrometer.core.instrument.Timer timer = new io.micrometer.core.instrument.simple.SimpleMeterRegistry().timer("orders");
                @Benchmark public void records() { timer.record(1, java.util.concurrent.TimeUnit.SECONDS); }
                @Benchmark public Object idles() { return new int[4]; }
                """).replace(" extends Base", ""));
        String classPath =
                project.jars() + File.pathSeparator + JmhProject.jar("jmh-generator-annprocess-" + JmhProject.NEWEST);
        String command = "upgrade --sources Bench.java io.micrometer:micrometer-core 1.5.1 1.6.0 -- -cp " + classPath
                + " org.openjdk.jmh.Main";

        CommandLineRun run = CommandLineRun.of(
                folder, RememberingMaven.install(home), console -> console.execute(command.split(" ")));

        assertThat(run.ends(3).out())
                .contains("shop.Bench#records", "TimeWindowMax.record(TimeWindowMax.java:69)", "1 pass", "1 fail");
    }

    private static void writePomWithJmh(ShopProject shop) throws Exception {
        shop.write(
                "pom.xml",
                POM.formatted(
                        "shop",
                        "<dependencies>"
                                + DEPENDENCY.formatted("org.openjdk.jmh", "jmh-generator-annprocess", JmhProject.NEWEST)
                                + "</dependencies>"));
    }
}
