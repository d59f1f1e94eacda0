package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code compare} with Maven 4, on a project in which {@code app} uses {@code core}. */
@Tag("ci")
final class CompareMaven4IT {
    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1-SNAPSHOT</version></parent>
              <artifactId>%s</artifactId>%s
            </project>
            """;

    @TempDir
    private Path folder;

    private ShopProject shop;

    @BeforeEach
    void writeProject() throws Exception {
        assertThat(System.getenv("MAVEN4_HOME"))
                .as("MAVEN4_HOME, which .ci/run sets")
                .isNotNull();
        shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.write("pom.xml", Files.readString(folder.resolve("shop/pom.xml")).replace(">1<", ">1-SNAPSHOT<"));
        shop.write(".gitignore", "target/");
        shop.write("mvnw", "exec \"$MAVEN4_HOME/bin/mvn\" \"$@\"");
        shop.addToPom(
                "</project>", "<packaging>pom</packaging><modules><module>core</module><module>app</module></modules>");
        shop.write(
                "core/pom.xml",
                MODULE.formatted("core", scripts("post-integration-test", "after:package[10]", "after:all")));
        String dependency = MavenShop.dependency("com.acme:core:1-SNAPSHOT");
        shop.write("app/pom.xml", MODULE.formatted("app", "<dependencies>" + dependency + "</dependencies>"));
        shop.till("core", 100);
        shop.test("app", "test", "TillTest", "core.Till.add();");
    }

    @Test
    void theCopiesFindARegressionAndRunNoLateStepEvenWithTheConcurrentBuilder() throws Exception {
        shop.commit();
        shop.till("core", ShopProject.MANY);

        assertThat(compare(3, "--", "after:deploy", "--builder", "concurrent").out())
                .contains("Till.java:4");
        assertThat(folder.resolve("steps")).doesNotExist();
    }

    @Test
    void inPlaceEachStepRunsOnceAlthoughTheAgentBreaksATest() throws Exception {
        shop.test("app", "test", "HurryTest", "org.junit.Assert.assertFalse(COUNTED);");
        shop.commit();
        shop.till("core", 99);
        Path repository = folder.resolve("repository");

        CommandLineRun run = compare(
                0,
                "--in-place",
                "--",
                "deploy",
                "-Dmaven.install.skip",
                "-DaltDeploymentRepository=own::" + repository.toUri());

        assertThat(run.out()).containsSubsequence("BUILD FAILURE", "BUILD SUCCESS", "1 checked");
        assertThat(Files.readAllLines(folder.resolve("steps")))
                .containsExactly("after:package[10]", "post-integration-test", "after:all");
        try (Stream<Path> files = Files.walk(repository)) {
            assertThat(files.filter(file -> file.toString().endsWith(".jar")))
                    .map(jar -> jar.getFileName().toString().replaceFirst("-.*", ""))
                    .containsExactlyInAnyOrder("core", "app");
        }
    }

    /** A build section with a script in each of these phases, which notes that it has run. */
    private String scripts(String... phases) {
        StringBuilder executions = new StringBuilder();
        for (int i = 0; i < phases.length; i++) {
            executions.append("""
                    <execution><id>script-%d</id><phase>%s</phase><goals><goal>run</goal></goals><configuration><target>
                      <echo file="%s" append="true" message="%2$s${line.separator}"/>
                    </target></configuration></execution>
                    """.formatted(i, phases[i], folder.resolve("steps")));
        }
        return """
                <build><plugins><plugin>
                  <artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version><executions>%s</executions>
                </plugin></plugins></build>
                """.formatted(executions);
    }

    private CommandLineRun compare(int exitCode, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of("compare", "main"));
        words.addAll(List.of(arguments));
        Map<String, String> variables = Map.of("POSTAGE_CACHE", shop.warmCache());
        CommandLineProcess command =
                CommandLineProcess.startIn(folder.resolve("shop"), folder, List.of(), variables, words);
        // Maven 4 starts slowly, and a comparison has several builds
        assertThat(command.process().waitFor(15, TimeUnit.MINUTES)).isTrue();
        // a test that fails in a copy leaves the log of that build for the user
        try (DirectoryStream<Path> logs =
                Files.newDirectoryStream(folder.resolve("temporary"), "postage-build-*.log")) {
            for (Path log : logs) {
                Files.delete(log);
            }
        }
        return command.ends(exitCode);
    }
}
