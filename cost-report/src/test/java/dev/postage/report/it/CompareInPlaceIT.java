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
    void aTestThatFailsOnlyWithTheAgentLeavesAPassingBuildAndTheLaterModulesAreCounted() throws Exception {
        modules("", "org.junit.Assert.assertFalse(COUNTED);", "");

        CommandLineRun run = compare(0, Map.of(), "--", "package");

        assertThat(takeRuns())
                .containsExactly("a counted in place", "a", "a in place", "b counted in place", "a counted");
        assertThat(run.out()).contains("Failed with the agent but passed without it");
        assertThat(folder.resolve("shop/a/target/surefire-reports/TEST-a.TillTest.xml"))
                .content()
                .contains("failures=\"0\"");
        assertThat(folder.resolve("shop/b/target/b-1.jar")).exists();
    }

    @Test
    void aTestThatWouldPassOnItsOwnLeftoversStaysFailed() throws Exception {
        modules("", "org.junit.Assert.assertFalse(\"no drawer\", new java.io.File(\"target/drawer\").mkdir());", "");

        assertThat(compare(1, Map.of(), "--", "package").err()).contains("your build failed: a.TillTest", "no drawer");
        assertThat(takeRuns()).containsExactly("a counted in place", "a");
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
    void aShardRunsOnlyItsShareInPlace() throws Exception {
        modules("", "", "");

        compare(0, Map.of(), "--shard", "1/2", "--json", "../1.json");
        compare(0, Map.of(), "--shard", "2/2", "--json", "../2.json");

        assertThat(takeRuns()).containsExactly("a counted in place", "b counted in place");
        shop.postage("merge", "../1.json", "../2.json").ends(0);
    }

    @Test
    void aDeploymentIsRefusedEvenIfOnlyThePomAsksForIt() throws Exception {
        modules("", "", "");
        Path repository = folder.resolve("repository");
        shop.addToPom("<plugins>", "<defaultGoal>deploy</defaultGoal>");

        CommandLineRun run = compare(
                2,
                Map.of(),
                "--",
                "-Dmaven.install.skip",
                "-DaltDeploymentRepository=own::default::" + repository.toUri());

        assertThat(run.err()).contains("does not run 'deploy:deploy'");
        assertThat(repository).doesNotExist();
    }

    @Test
    void theCopyDoesNotGoOnToAnUploadThatARedBuildNeverReaches() throws Exception {
        modules("", "org.junit.Assert.fail();", "");
        Path repository = folder.resolve("repository");
        plugin("a", "deploy", "3.1.2", "deploy-file", """
                <file>pom.xml</file><pomFile>pom.xml</pomFile><packaging>xml</packaging><url>%s</url>
                """.formatted(repository.toUri()));

        compare(1, Map.of(), "--", "package");

        assertThat(repository).doesNotExist();
    }

    @Test
    void aSecondRunDoesNotEditTheJarOfTheFirstAgain() throws Exception {
        modules("", "", "org.junit.Assert.assertFalse(COUNTED);");
        plugin("a", "shade", "3.6.0", "shade", """
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <relocations><relocation>
                  <pattern>a.</pattern><shadedPattern>a.own.</shadedPattern>
                </relocation></relocations>
                """);

        compare(0, Map.of(), "--", "package");

        try (ZipFile jar = new ZipFile(folder.resolve("shop/a/target/a-1.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).contains("a/own/Till.class");
        }
    }

    @Test
    void aRuleThatFailsOnlyAfterTheAgentHasCutATestShortLeavesAPassingBuild() throws Exception {
        modules(
                "<testFailureIgnore>true</testFailureIgnore>",
                "org.junit.Assert.assertFalse(COUNTED); new java.io.File(\"target/covered\").mkdir();",
                "");
        plugin("a", "enforcer", "3.6.2", "enforce", """
                <rules><requireFilesExist>
                  <files><file>${project.build.directory}/covered</file></files>
                </requireFilesExist></rules>
                """);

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

    /** Commits a module whose packaging ends with a goal of one of Maven's own plugins. */
    private void plugin(String module, String name, String version, String goal, String settings) throws Exception {
        String build = """
                <build><plugins><plugin>
                  <artifactId>maven-%s-plugin</artifactId><version>%s</version>
                  <executions><execution>
                    <phase>package</phase><goals><goal>%s</goal></goals><configuration>%s</configuration>
                  </execution></executions>
                </plugin></plugins></build></project>
                """.formatted(name, version, goal, settings);
        shop.write(module + "/pom.xml", MODULE.formatted(module).replace("</project>", build));
        shop.commit();
    }

    /** Commits two modules whose tests note each of their runs, and end with these statements. */
    private void modules(String surefire, String first, String second) throws Exception {
        shop.build(/* maven= */ true, surefire);
        shop.addToPom(
                "</project>", "<packaging>pom</packaging><modules><module>a</module><module>b</module></modules>");
        for (String module : List.of("a", "b")) {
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
                            folder.toRealPath(), folder.resolve("runs"), module, module.equals("a") ? first : second));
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
