package dev.postage.report.it;

import static dev.postage.report.it.ShopProject.FEW;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code compare --in-place} on the {@link GradleShop}, in a process that shares its console. */
@Tag("ci")
final class CompareInPlaceGradleIT {
    private static final String COVERAGE = "app/build/reports/jacoco/test/jacocoTestReport.csv";

    private ShopProject shop;
    private Path tree;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = GradleShop.in(folder);
        tree = folder.resolve("shop");
        shop.write("settings.gradle", "include 'core', 'app'");
        shop.write(".gitignore", "build\n.gradle\n/out\n/err\n/temporary\n/summary.md\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gradle", GradleShop.OLDEST_GRADLE})
    void countsUpToDateAndCachedTestsInOneRunThatLeavesTheUsualOutputs(String gradle) throws Exception {
        Path runs = shop.folder().resolve("runs");
        shop.write("gradlew", "exec " + gradle + " \"$@\"");
        shop.write("settings.gradle", """
                include 'core', 'app'
                buildCache { local { directory = '%s' } }
                """.formatted(shop.folder().resolve("build-cache")));
        shop.write("app/build.gradle", """
                apply plugin: 'jacoco'
                jacoco.toolVersion = '0.8.14'
                jacocoTestReport.reports.csv.required = true
                test.finalizedBy jacocoTestReport
                """);
        shop.sh("echo org.gradle.warning.mode=fail >> gradle.properties");
        shop.test("core", "test", "TillTest", "Till.add();");
        // only the working tree has the file err, and only once Postage runs
        shop.test("app", "test", "LogTest", """
                java.io.Writer log = new java.io.FileWriter("%s", true);
                log.append(new java.io.File("../err").exists() ? "x" : "");
                log.close();""".formatted(runs));
        shop.commit();
        shop.till("core", FEW - 1);
        shop.sh("sh gradlew --no-daemon --build-cache build >out 2>&1");
        String coverage = Files.readString(tree.resolve(COVERAGE));
        shop.sh("rm -r app/build");

        String out = compare(0, "build", "--build-cache").out();

        assertThat(out)
                .contains(
                        ":app:compileJava FROM-CACHE",
                        ":core:compileTestJava UP-TO-DATE",
                        "BUILD SUCCESSFUL",
                        "3 tests in 2 suites: 3 pass")
                .doesNotContain(":postage", "counted in a copy");
        assertThat(runs).hasContent("x");
        assertThat(tree.resolve(COVERAGE)).hasContent(coverage);
        assertThat(tree.resolve("app/build/libs/app.jar")).exists();
        assertThat(tree.resolve("app/build/reports/tests/test/index.html")).exists();
        shop.sh("test \"$(git status --porcelain)\" = ' M core/src/main/java/core/Till.java'");
    }

    @Test
    void aBuildThatFailsAtTheBaseTooStaysRed() throws Exception {
        shop.test("app", "test", "TillTest", "throw new Error(\"out of change\");");
        shop.commit();
        shop.till("app", FEW - 1);

        assertThat(compare(1, "build").err()).contains("BUILD FAILED", "your build failed", "out of change");
    }

    @Test
    void aTestThatFailsOnlyWithTheAgentLeavesAPassingBuildInWhichEachOtherTaskRanOnce() throws Exception {
        shop.test("app", "test", "HurryTest", "org.junit.Assert.assertFalse(COUNTED);");
        Path log = shop.folder().resolve("log");
        shop.test("core", "test", "TillTest", "Till.add();");
        shop.write("app/build.gradle", """
                // only the working tree has the file err
                def log = rootProject.file('err').exists() ? file('%s') : file('build/log')
                ['announce', 'startDb', 'stopDb', 'notifyTeam', 'ship'].each { name ->
                    task(name).doLast { log.parentFile.mkdirs(); log << name + ' ' }
                }
                startDb.mustRunAfter announce
                test.dependsOn ':core:test', announce, startDb
                test.finalizedBy stopDb, notifyTeam
                notifyTeam.mustRunAfter stopDb
                jar.mustRunAfter test
                ship.mustRunAfter build, stopDb
                """.formatted(log));
        shop.commit();
        shop.till("app", FEW - 1);

        assertThat(compare(0, "clean", "build", "ship").out())
                .containsSubsequence("adds FAILED", "BUILD SUCCESSFUL", "NOT CHECKED");
        assertThat(log).hasContent("announce startDb stopDb notifyTeam startDb stopDb ship ");
        assertThat(tree.resolve("core/build/test-results/test/TEST-core.TillTest.xml"))
                .exists();
        assertThat(tree.resolve("app/build/libs/app.jar")).exists();
        assertThat(tree.resolve("app/build/test-results/test/TEST-app.HurryTest.xml"))
                .content()
                .contains("failures=\"0\"");
    }

    @Test
    void onlyTheUsersOwnBuildPublishesEvenIfTheTestsDependOnThat() throws Exception {
        Path outside = Files.createDirectory(shop.folder().resolve("outside"));
        shop.write("app/build.gradle", """
                apply plugin: 'maven-publish'
                group = 'shop'
                version = '1'
                publishing {
                    publications { app(MavenPublication) { from components.java } }
                    repositories { maven { url = '%1$s/repository' } }
                }
                jar.destinationDirectory = file('%1$s/server')
                def log = file('%1$s/log')
                ['startDb', 'announce', 'upload', 'stopServer', 'stopDb'].each { name -> task(name).doLast { log << name + '\\n' } }
                test.dependsOn 'publish', 'jar'
                test.finalizedBy 'upload', 'stopServer'
                """.formatted(outside));
        shop.test("app", "test", "TillTest", "Till.add();");
        shop.commit();
        // a gain would be counted again
        shop.till("app", FEW + 1);

        compare(0, "app:startDb", "build", "announce", "stopDb", "-D", "org.gradle.configuration-cache=true");

        assertThat(Files.readAllLines(outside.resolve("log")))
                .containsExactlyInAnyOrder(
                        "announce", "upload", "startDb", "startDb", "stopServer", "stopServer", "stopDb", "stopDb");
        byte[] built = Files.readAllBytes(tree.resolve("app/build/classes/java/main/app/Till.class"));
        for (String jar : List.of("server/app-1.jar", "repository/shop/app/1/app-1.jar")) {
            try (ZipFile published = new ZipFile(outside.resolve(jar).toFile())) {
                assertThat(published.getInputStream(published.getEntry("app/Till.class")))
                        .as(jar)
                        .hasBinaryContent(built);
            }
        }
    }

    private CommandLineRun compare(int exitCode, String... build) throws Exception {
        String[] arguments = Stream.concat(Stream.of("compare", "main", "--in-place", "--"), Stream.of(build))
                .toArray(String[]::new);
        // a copy inside the working tree would have too long a path to be compared with it
        List<String> options = List.of("-Djava.io.tmpdir=" + shop.folder());
        return CommandLineProcess.start(tree, options, Map.of("POSTAGE_CACHE", shop.warmCache()), arguments)
                .ends(exitCode);
    }
}
