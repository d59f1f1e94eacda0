package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code compare --in-place} with Maven, in a process of its own, whose console the build shares. */
@Tag("ci")
final class CompareInPlaceIT {
    private static final Map<String, String> PULL_REQUEST = Map.of("CHANGE_TARGET", "main");

    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>
            </project>
            """;

    @TempDir
    private Path folder;

    private ShopProject shop;

    @BeforeEach
    void project() throws IOException {
        shop = new ShopProject(folder);
        shop.write(".gitignore", "target/");
    }

    @Test
    void aPushFillsTheCacheSoThatAPullRequestRunsOnlyItsOwnBuild() throws Exception {
        modules("", "", "");
        compare(0, Map.of(), "--", "clean", "package");
        assertThat(takeRuns()).containsExactly("a counted in place", "b counted in place");
        shop.till("b", 99);
        shop.commitOnBranch("Remove an item");

        CommandLineRun run = compare(0, PULL_REQUEST, "--", "clean", "package");

        assertThat(takeRuns()).as(run.err()).containsExactly("a in place", "b counted in place");
        assertThat(run.out()).contains("BUILD SUCCESS", "1 checked").doesNotContain("added");
        assertThat(folder.resolve("shop/a/target/a-1.jar")).exists();
        shop.sh("test \"$(git status --porcelain)\" = ' M b/src/main/java/b/Till.java'");

        shop.till("b", ShopProject.MANY);
        assertThat(compare(3, PULL_REQUEST, "--", "clean", "package").out()).contains("Till.java:4");
        assertThat(takeRuns()).containsOnlyOnce("b counted in place").contains("b counted");
    }

    @Test
    void aTestThatFailsOnlyWithTheAgentLeavesAPassingBuildInWhichEachOtherStepRanOnce() throws Exception {
        modules("", "", "org.junit.Assert.assertFalse(COUNTED);", "");
        Path steps = folder.resolve("steps");
        Path repository = folder.resolve("repository");
        shop.addToPom("</plugins>", plugin("antrun", "3.1.0", "install", "run", """
                <target><echo file="%s" append="true" message="${project.artifactId} "/></target>
                """.formatted(steps)));
        shop.write("c/pom.xml", MODULE.formatted("c").replace("</project>", """
                <dependencies>%s</dependencies></project>
                """.formatted(
                        MavenShop.dependency("com.acme:a:1"))));
        shop.test("c", "test", "UseTest", """
                org.junit.Assert.assertTrue(System.getProperty("java.class.path").contains("a-1.jar"));""");
        plugins(
                "a",
                plugin("jar", "3.4.2", "package", "test-jar", ""),
                plugin("shade", "3.6.0", "package", "shade", """
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <relocations><relocation>
                  <pattern>a.</pattern><shadedPattern>a.own.</shadedPattern>
                </relocation></relocations>
                """));

        CommandLineRun run = compare(
                0,
                Map.of(),
                "--",
                "clean",
                "deploy",
                "-Dmaven.install.skip",
                "-DdeployAtEnd",
                "-DaltDeploymentRepository=own::" + repository.toUri());

        assertThat(takeRuns())
                .containsExactly(
                        "a counted in place",
                        "b counted in place",
                        "b",
                        "b counted",
                        "b in place",
                        "c counted in place",
                        "b counted");
        assertThat(run.out()).contains("Failed with the agent but passed without it");
        assertThat(folder.resolve("shop/b/target/surefire-reports/TEST-b.TillTest.xml"))
                .content()
                .contains("failures=\"0\"");
        assertThat(steps).hasContent("shop a b c ");
        assertThat(repository.resolve("com/acme/a/1/a-1-tests.jar")).exists();
        assertThat(repository.resolve("com/acme/c/1/c-1.jar")).exists();
        try (ZipFile jar =
                new ZipFile(repository.resolve("com/acme/a/1/a-1.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .as("a jar that the first run has shaded, and the second has uploaded")
                    .contains("a/own/Till.class");
        }
    }

    @Test
    void aTestThatWouldPassOnItsOwnLeftoversStaysFailedAndTheCopyDoesNotGoOnToAnUpload() throws Exception {
        modules("", "org.junit.Assert.assertFalse(\"no drawer\", new java.io.File(\"target/drawer\").mkdir());");
        Path repository = folder.resolve("repository");
        plugins("a", plugin("deploy", "3.1.2", "package", "deploy-file", """
                <file>pom.xml</file><pomFile>pom.xml</pomFile><packaging>xml</packaging><url>%s</url>
                """.formatted(repository.toUri())));

        assertThat(compare(1, Map.of(), "--", "package").err()).contains("your build failed: a.TillTest", "no drawer");
        assertThat(takeRuns()).containsExactly("a counted in place", "a");
        assertThat(repository).doesNotExist();
    }

    @Test
    void testsInMavensOwnJvmRunUntouchedAndAreCountedInTheCopy() throws Exception {
        modules("<forkCount>0</forkCount>", "", "");

        compare(0, Map.of(), "--json", "../result.json");

        assertThat(takeRuns()).containsExactly("a in place", "b in place", "a counted", "b counted");
        assertThat(folder.resolve("result.json")).content().contains("because the tests run in Maven's own JVM");
    }

    @Test
    void withoutABaseTheBuildStillRuns() throws Exception {
        modules("", "", "");
        shop.sh("git branch -m trunk");

        assertThat(compare(4, Map.of()).err()).contains("your build passed, but its cost was not checked");
        assertThat(takeRuns()).containsExactly("a in place", "b in place");
    }

    @Test
    void onlyTheUsersOwnBuildPublishesAndIntegrationTestsStillGetTheirPackage() throws Exception {
        modules("", "", "");
        Path repository = folder.resolve("repository");
        Path server = folder.resolve("server");
        shop.addToPom("<plugins>", "<defaultGoal>deploy</defaultGoal>");
        plugins(
                "a",
                plugin("antrun", "3.1.0", "package", "run", """
                        <target><copy file="target/a-1.jar" tofile="%s/copied.jar" overwrite="true"/></target>
                        """.formatted(server)),
                plugin(
                        "shade",
                        "3.6.0",
                        "package",
                        "shade",
                        "<outputFile>%s/shaded.jar</outputFile>".formatted(server)),
                plugin("dependency", "3.8.1", "package", "copy", """
                        <artifactItems><artifactItem>
                          <groupId>com.acme</groupId><artifactId>a</artifactId><version>1</version>
                          <overWrite>true</overWrite><outputDirectory>%s</outputDirectory>
                        </artifactItem></artifactItems>
                        """.formatted(server)),
                plugin("failsafe", "3.5.4", "integration-test", "integration-test", ""));
        shop.test("a", "test", "TillIT", """
                org.junit.Assert.assertTrue(new java.io.File("target/a-1.jar").exists());
                try (var job = new java.io.FileWriter(System.getenv("GITHUB_ENV"), true)) { job.write("TESTED=yes"); }
                """);
        shop.commit();
        shop.till("a", 99);

        CommandLineRun run = compare(
                0,
                Map.of("GITHUB_ENV", folder.resolve("job").toString()),
                "--",
                "-Dmaven.install.skip",
                "-DaltDeploymentRepository=own::default::" + repository.toUri());

        assertThat(run.out()).contains("3 pass");
        assertThat(folder.resolve("job")).hasContent("TESTED=yes");
        byte[] built = Files.readAllBytes(folder.resolve("shop/a/target/classes/a/Till.class"));
        for (Path jar : List.of(
                server.resolve("copied.jar"),
                server.resolve("shaded.jar"),
                server.resolve("a-1.jar"),
                repository.resolve("com/acme/a/1/a-1.jar"))) {
            try (ZipFile published = new ZipFile(jar.toFile())) {
                assertThat(published.getInputStream(published.getEntry("a/Till.class")))
                        .as("%s", jar)
                        .hasBinaryContent(built);
            }
        }
    }

    @Test
    void aJvmThatCrashesOnlyOnceLeavesTheBuildFailed() throws Exception {
        modules(
                "",
                "if (new java.io.File(\"%s\").createNewFile()) Runtime.getRuntime().halt(1);"
                        .formatted(folder.resolve("once")),
                "");

        assertThat(compare(1, Map.of()).err()).contains("your build failed", "flaky");
        assertThat(takeRuns()).containsExactly("a counted in place", "a counted");
    }

    @Test
    void theFirstShardRunsAllTestsForACoverageRuleAndFindsTheReportsOfEachFork() throws Exception {
        modules("<reportsDirectory>target/reports-${surefire.forkNumber}</reportsDirectory>", "", "");
        shop.addToPom("</properties>", "<argLine/>");
        shop.addToPom("</argLine>", " @{argLine}");
        shop.test("a", "test", "StockTest", "");
        shop.write("a/pom.xml", withPlugins("a", jacoco("""
                <execution><goals><goal>prepare-agent</goal><goal>check</goal></goals><configuration><rules><rule><limits>
                  <limit><counter>CLASS</counter><minimum>1.0</minimum></limit>
                </limits></rule></rules></configuration></execution>
                """)));
        shop.commit();
        shop.till("a", 99);

        assertThat(compare(0, Map.of(), "--shard", "1/2", "--json", "../1.json", "--", "verify")
                        .out())
                .contains("All coverage checks have been met");
        assertThat(folder.resolve("1.json")).content().contains("A coverage rule needs all the tests");
        compare(0, Map.of(), "--shard", "2/2", "--json", "../2.json", "--", "verify");

        assertThat(takeRuns())
                .filteredOn(run -> run.endsWith("in place"))
                .containsExactly("a counted in place", "b counted in place");
        assertThat(shop.postage("merge", "../1.json", "../2.json").ends(0).out())
                .contains("3 pass");
    }

    @Test
    void classesThatJacocoHasInstrumentedOfflineAreCountedInTheCopy() throws Exception {
        modules("", "", "");
        shop.write(
                "a/pom.xml",
                withPlugins("a", jacoco("<execution><goals><goal>instrument</goal></goals></execution>"))
                        .replace("<build>", """
                        <dependencies><dependency>
                          <groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>0.8.14</version>
                          <classifier>runtime</classifier><scope>test</scope>
                        </dependency></dependencies><build>
                        """));
        shop.commit();
        shop.till("a", 99);

        compare(0, Map.of(), "--strict", "--json", "../result.json");

        assertThat(folder.resolve("result.json")).content().contains("JaCoCo instruments the classes offline");
    }

    @Test
    void aRuleThatFailsOnlyAfterTheAgentHasCutATestShortLeavesAPassingBuild() throws Exception {
        modules(
                "<testFailureIgnore>true</testFailureIgnore>",
                "org.junit.Assert.assertFalse(COUNTED); new java.io.File(\"target/covered\").mkdir();",
                "");
        plugins("a", plugin("enforcer", "3.6.2", "package", "enforce", """
                <rules><requireFilesExist>
                  <files><file>${project.build.directory}/covered</file></files>
                </requireFilesExist></rules>
                """));

        assertThat(compare(0, Map.of(), "--", "package").out()).contains("Failed with the agent but passed without it");
    }

    @Test
    void aFailureInAModuleThatIsNotCountedIsNotBlamedOnASkippedOne() throws Exception {
        modules("", "org.junit.Assert.fail();", "");
        shop.till("b", 99);
        shop.commitOnBranch("Remove an item");

        assertThat(compare(1, PULL_REQUEST).err()).contains("your build failed with exit code 1.");
        assertThat(takeRuns()).containsExactly("a in place");
    }

    @Test
    void theArgumentsMayNameAPomBelowAFolderWithoutOne() throws Exception {
        modules("", "", "");
        shop.sh("mkdir backend && git mv pom.xml a b .mvn backend");
        shop.commit();
        shop.till("b", 99);
        shop.sh("cp -R b backend && rm -r b");
        shop.commitOnBranch("Remove an item");

        assertThat(compare(1, Map.of()).err()).contains("there is no pom.xml");
        assertThat(compare(0, PULL_REQUEST, "--", "-f", "backend/pom.xml", "test")
                        .out())
                .contains("1 checked");
        assertThat(takeRuns()).startsWith("a in place", "b counted in place", "b counted");
    }

    /** Commits a module with these plugins. */
    private void plugins(String module, String... plugins) throws Exception {
        shop.write(module + "/pom.xml", withPlugins(module, plugins));
        shop.commit();
    }

    private static String withPlugins(String module, String... plugins) {
        return MODULE.formatted(module)
                .replace("</project>", "<build><plugins>" + String.join("", plugins) + "</plugins></build></project>");
    }

    /** One of Maven's own. */
    private static String plugin(String name, String version, String phase, String goal, String settings) {
        return """
                <plugin>
                  <artifactId>maven-%s-plugin</artifactId><version>%s</version>
                  <executions><execution>
                    <phase>%s</phase><goals><goal>%s</goal></goals><configuration>%s</configuration>
                  </execution></executions>
                </plugin>
                """.formatted(name, version, phase, goal, settings);
    }

    private static String jacoco(String execution) {
        return """
                <plugin>
                  <groupId>org.jacoco</groupId><artifactId>jacoco-maven-plugin</artifactId><version>0.8.14</version>
                  <executions>%s</executions>
                </plugin>
                """.formatted(execution);
    }

    /** Commits the modules a, b and so on, whose tests note each of their runs, and end with these statements. */
    private void modules(String surefire, String... endings) throws Exception {
        shop.build(/* maven= */ true, surefire);
        shop.addToPom("</project>", "<packaging>pom</packaging><modules></modules>");
        for (int i = 0; i < endings.length; i++) {
            String module = Character.toString('a' + i);
            shop.addToPom("</modules>", "<module>" + module + "</module>");
            shop.write(module + "/pom.xml", MODULE.formatted(module));
            shop.till(module, 100);
            shop.test(module, "test", "TillTest", """
                    Till.add();
                    boolean inPlace = System.getProperty("basedir").startsWith("%s/shop");
                    java.nio.file.Files.writeString(
                            java.nio.file.Path.of("%s"),
                            "%s" + (COUNTED ? " counted" : "") + (inPlace ? " in place" : "") + "\\n",
                            java.nio.file.StandardOpenOption.CREATE,
                            java.nio.file.StandardOpenOption.APPEND);
                    %s
                    """.formatted(
                            folder.toRealPath(), folder.resolve("runs"), module, endings[i]));
        }
        shop.commit();
    }

    private List<String> takeRuns() throws IOException {
        List<String> runs = Files.readAllLines(folder.resolve("runs"));
        Files.delete(folder.resolve("runs"));
        return runs;
    }

    private CommandLineRun compare(int exitCode, Map<String, String> event, String... arguments) throws Exception {
        Map<String, String> variables = new HashMap<>(event);
        variables.put("POSTAGE_CACHE", shop.warmCache());
        List<String> words = new ArrayList<>(List.of("compare", "main", "--in-place"));
        words.addAll(List.of(arguments));
        return CommandLineProcess.startIn(folder.resolve("shop"), folder, List.of(), variables, words)
                .ends(exitCode);
    }
}
