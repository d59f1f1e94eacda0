package dev.postage.report.it;

import static dev.postage.report.it.ShopProject.FEW;
import static dev.postage.report.it.ShopProject.MANY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code compare} on a Gradle project in which {@code app} uses {@code core}, and {@code tool} stands alone. */
@Tag("ci")
final class CompareGradleIT {
    private ShopProject shop;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = new ShopProject(folder);
        shop.write("settings.gradle", "include 'core', 'app', 'tool'");
        shop.write("gradle.properties", """
                org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m
                org.gradle.java.installations.paths=%s,%s
                """.formatted(ShopProject.java11(), TestedJava.home(21)));
        shop.write("build.gradle", """
                subprojects {
                    apply plugin: 'java'
                    repositories { mavenLocal(); mavenCentral() }
                    dependencies { implementation 'junit:junit:4.13.2' }
                }
                project(':app') { dependencies { implementation project(':core') } }
                """);
        for (String module : List.of("core", "app", "tool")) {
            shop.till(module, FEW);
        }
        shop.test("app", "test", "TillTest", "Till.add(); core.Till.add();");
        shop.test("tool", "test", "TillTest", "Till.add();");
    }

    @Test
    void asksTheBuildForItsFolders() throws Exception {
        shop.write("gradlew", "exec \"$OLDEST_GRADLE_HOME/bin/gradle\" \"$@\"");
        shop.write("tool/build.gradle", """
                sourceSets { testkit; variant; admin }
                sourceSets.test.java.destinationDirectory.set(file('compiled/checks'))
                jar { from sourceSets.testkit.output }
                dependencies { testImplementation sourceSets.testkit.output, sourceSets.variant.output }
                """);
        shop.write(
                "tool/src/variant/java/tool/Till.java",
                "package tool; public class Till { public static void add() {} }");
        shop.write("tool/src/testkit/java/Kit.java", "class Kit { int size() { return 1; } }");
        shop.write("tool/src/admin/java/Admin.java", "class Admin {}");
        shop.commit();
        shop.write("tool/src/testkit/java/Kit.java", "class Kit { int size() { return 2; } }");
        shop.write("tool/src/admin/java/Admin.java", "class Admin { int users; }");
        shop.test("tool", "test", "TillTest", "for (int i = 0; i < 100_000; i++) Till.add();");

        assertThat(shop.compareIn(".").ends(4).out())
                .contains("Kit.size", "every test is edited", "tool/src/admin/java")
                .doesNotContain("Till.add(");
    }

    @Test
    void skipsUnreachedProjectsAndOutlivesACrash() throws Exception {
        shop.write("tool/src/main/java/Broken.java", "does not compile");
        shop.test("core", "test", "TillTest", "Runtime.getRuntime().halt(7);");
        shop.commit();
        shop.till("core", MANY);

        assertThat(shop.compareIn(".").ends(3).out())
                .contains("Till.add(Till.java:4)", "NOT CHECKED: the module core", "exit value 7");
        assertThat(shop.detailsIn(".")).contains("cannot reach: tool.");
    }

    @Test
    void blamesTheResourcesOfAProjectAndOfItsSiblingsJar() throws Exception {
        String reader = """
                package %s;
                class Rounds { static void run(String name) {
                    var in = Rounds.class.getResourceAsStream(name);
                    for (int i = in == null ? 1 : new java.util.Scanner(in).nextInt(); i > 0; i--) String.valueOf(i);
                } }""";
        for (String module : List.of("app", "tool")) {
            shop.write(module + "/src/main/java/" + module + "/Rounds.java", reader.formatted(module));
        }
        shop.test("app", "test", "TillTest", "Rounds.run(\"/core.txt\");");
        shop.test("tool", "test", "TillTest", "Rounds.run(\"/tool.txt\");");
        shop.write("core/src/main/resources/core.txt", "1");
        shop.commit();
        for (String file : List.of(
                "core/src/main/resources/core", "tool/src/main/resources/tool", "core/src/main/resources/unread")) {
            shop.write(file + ".txt", "200000");
        }

        assertThat(shop.compareIn(".").ends(3).out())
                .contains("Postage-Accept: core.txt +", "Postage-Accept: tool.txt +")
                .doesNotContain("unread.txt has", "also changed");
    }

    @Test
    void ignoresAPomThatOnlyListsDependencies() throws Exception {
        shop.write("gradle/wrapper/gradle-wrapper.properties", "");
        shop.write("pom.xml", "<project><modelVersion>4.0.0</modelVersion><dependencies/></project>");
        shop.commit();
        shop.till("tool", MANY);

        assertThat(shop.compareIn(".").ends(3).out()).contains("Till.add(Till.java:4)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gradle", "\"$OLDEST_GRADLE_HOME/bin/gradle\""})
    void runsOtherTasksAndOldToolchainsOnASupportedJdk(String gradle) throws Exception {
        shop.write("gradlew", "exec " + gradle + " \"$@\"");
        shop.write("tool/build.gradle", """
                java.toolchain.languageVersion = JavaLanguageVersion.of(11)
                test {
                    systemProperty 'jdk', javaLauncher.get().metadata.languageVersion.asInt()
                    doFirst { jvmArgs = ['-Dshop=open'] }
                }
                sourceSets { slowTest { compileClasspath += main.runtimeClasspath; runtimeClasspath += main.runtimeClasspath } }
                tasks.register('slowTest', Test) {
                    testClassesDirs = sourceSets.slowTest.output.classesDirs
                    classpath = sourceSets.slowTest.runtimeClasspath
                }
                """);
        shop.test("tool", "slowTest", "SlowTest", "String.class.getDeclaredField(\"value\").setAccessible(true);");
        shop.commit();

        shop.compareIn("tool", "--", "test", "slowTest").ends(0);
        assertThat(shop.detailsIn("tool"))
                .contains("Tests for Java 11 ran on Java", "2 tests")
                .doesNotContain("NOT CHECKED");
    }

    @Test
    void runsTheBaseOnTheToolchainThatTheChangeMovesTo() throws Exception {
        shop.commit();
        shop.write("tool/build.gradle", "java.toolchain.languageVersion = JavaLanguageVersion.of(21)");
        assertThat(shop.compareIn("tool").ends(0).out()).contains("Both ran on Java 21", "1 pass");
    }

    @Test
    void leavesAloneTheTasksThatGradleTestDoesNotRun() throws Exception {
        shop.write(
                "app/build.gradle",
                "tasks.register('stagingTest', Test) { providers.gradleProperty('stagingUrl').get() }");
        shop.write("tool/build.gradle", """
                test.enabled = false
                tasks.register('slowTest', Test) {
                    testClassesDirs = sourceSets.test.output.classesDirs
                    classpath = sourceSets.test.runtimeClasspath
                }
                """);
        shop.commit();
        assertThat(shop.compareIn(".").ends(0).out()).contains("1 test: 1 pass");
    }

    @Test
    void keepsTheProjectsNameAndNamesAChangedIncludedBuild() throws Exception {
        shop.write("settings.gradle", "assert rootProject.name == 'shop'; include 'core', 'app'; includeBuild 'tool'");
        shop.write("tool/settings.gradle", "");
        shop.commit();
        shop.till("tool", MANY);
        assertThat(shop.compareIn(".").ends(0).out()).contains("their own tests were NOT CHECKED: tool.");
    }

    @Test
    void quotesTheCompilerAndPassesAFilterOn() throws Exception {
        shop.test("app", "test", "OtherTest", "throw new Error();");
        shop.commit();
        shop.till("app", FEW - 1);
        shop.write("tool/src/main/java/Broken.java", "class Broken { Missing field; }");

        assertThat(shop.compareIn(".", "--", "--tests", "*TillTest").ends(1).out())
                .contains("does not build: tool/src/main/java/Broken.java:1: error: cannot find symbol", "The log is")
                .doesNotContain("OtherTest");
    }
}
