package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.ChangedMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project in which another release of a library breaks a limit. */
@Tag("ci")
final class ProjectUpgradeIT {
    private static final String PARENT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>notes</artifactId><version>1</version><packaging>pom</packaging>
              <modules><module>text</module><module>app</module></modules>
              <properties>
                <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
              </properties>
            </project>
            """;

    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>notes</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>
              <dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>
            </project>
            """;

    private static final String TILL = """
            class Till {
                static Object kept;
                static void add() { for (int i = 0; i < [[100|1000]]; i++) kept = new int[4]; }
            }
            """;

    private static final String TILL_TEST = """
            public class TillTest {
                @org.junit.Test public void adds() { Till.add(); }
                @org.junit.Test public void fails() { throw new Error(); }
            }
            """;

    private static final String GRADLE = """
            plugins { id 'java' }
            repositories { mavenLocal(); mavenCentral() }
            dependencies { implementation %s }
            """;

    private static final String GRADLE_PROPERTIES =
            "org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=512m";

    private static final String TEXT = """
            package com.acme;
            public class Text {
                private static final org.yaml.snakeyaml.Yaml YAML = new org.yaml.snakeyaml.Yaml();
                public static int length(Object note) { return YAML.dump(note).length(); }
            }
            """;

    private static final String PROGRAM = """
            package com.acme;
            public class Notes {
                static int length;
                static void write(Object note) { length += Text.length(note); }
                public static void main(String[] a) {
                    for (int i = 0; i < Integer.parseInt(a[0]); i++) write(java.util.List.of("one", "two"));
                }
            }
            """;

    private static final String SCENARIOS = """
            schema: 2
            messages: 12
            scenarios:
              - name: notes
                main: com.acme.Notes
                arguments: ["{n}"]
                delivery: com.acme.Notes#write
                limits: ["blocks<=+0%", "calls(com.acme.Notes#write)<=+0%"]
            """;

    @TempDir
    private Path folder;

    private Path project;

    @BeforeEach
    void project() throws Exception {
        project = Files.createDirectories(folder.resolve("notes"));
        write("pom.xml", PARENT);
        write("text/pom.xml", MODULE.formatted("text", "org.yaml", "snakeyaml", "2.2"));
        write("text/src/main/java/com/acme/Text.java", TEXT);
        write("app/pom.xml", MODULE.formatted("app", "com.acme", "text", "1"));
        write("app/src/main/java/com/acme/Notes.java", PROGRAM);
        write("app/postage.yaml", SCENARIOS);
        git("init", "--quiet");
        git("add", ".");
        git("commit", "--quiet", "--message", "Write notes");
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void git(String... words) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("git", "-c", "user.name=Ann", "-c", "user.email=ann@acme.example"));
        command.addAll(List.of(words));
        Process git = new ProcessBuilder(command)
                .directory(project.toFile())
                .inheritIO()
                .start();
        assertThat(git.waitFor()).isZero();
    }

    @Test
    void comparesAnUpgradeWithTheCommitBeforeIt() throws Exception {
        String tags = """
                package com.acme;
                class Tags {
                    Tags() { for (int i = 0; i < %d; i++); }
                    void check() {
                        "one".matches("[a-z]+");
                        %s
                    }
                }
                """;
        write("app/src/main/java/com/acme/Notes.java", PROGRAM.replace("length +=", "new Tags().check(); length +="));
        write("app/src/main/java/com/acme/Tags.java", tags.formatted(1, "\"two\".matches(\"[a-y]+\");"));
        write("app/src/main/java/com/acme/Web.java", """
                package com.acme;
                public class Web {
                    public static void main(String[] a) throws Exception {
                        var address = new java.net.InetSocketAddress("127.0.0.1", Integer.parseInt(a[0]));
                        var server = com.sun.net.httpserver.HttpServer.create(address, 0);
                        server.createContext("/tags", it -> { new Tags(); it.sendResponseHeaders(204, -1); });
                        server.start();
                    }
                }
                """);
        write("app/postage.yaml", SCENARIOS + """
                  - name: web
                    main: com.acme.Web
                    arguments: ["{port}"]
                    load: curl -s --noproxy '*' 'http://127.0.0.1:{port}/tags?[1-{n}]'
                """);
        git("add", ".");
        git("commit", "--quiet", "--message", "Check tags");
        write("app/src/main/java/com/acme/Tags.java", tags.formatted(3, "\"two\".matches(\"[a-x]+\");"));
        write("text/pom.xml", MODULE.formatted("text", "org.yaml", "snakeyaml", "2.3"));
        String before = FileTree.digest(project);
        CommandLineRun run = CommandLineRun.of(
                project,
                "upgrade",
                "--base",
                "HEAD",
                "--verbose",
                "--json",
                "../comparison.json",
                "--markdown",
                "../comparison.md",
                "-o",
                "../comparison.html");
        assertThat(run.ends(3).out())
                .contains("\n  Text.length(Text.java:4) spends more in Yaml.dump: +")
                .contains("\n  snakeyaml 2.2 -> 2.3\n")
                .contains("objects<=+0%")
                .contains("app, postage.yaml:8")
                .contains("calls(com.acme.Notes#write)")
                .containsPattern("per message +HEAD +now");
        assertThat(run.out())
                .containsPattern("Tags.java:3\\) +notes +12 +14 -> 24 ")
                .containsPattern("Tags.java:3\\) +web GET /tags +[0-9]+ +14 -> 24 ");
        String json = Files.readString(folder.resolve("comparison.json"));
        assertThat(json).doesNotContain("\"entries\"").containsOnlyOnce("rebuilt-object");
        assertThat(ReportDocument.read(json).result().findings(ChangedMethod.class))
                .flatMap(ChangedMethod::advice)
                .map(ChangedMethod.Remedy::line)
                .containsExactly(6);
        assertThat(folder.resolve("comparison.md")).content().contains("**`snakeyaml 2.2 -> 2.3`**");
        assertThat(folder.resolve("comparison.html")).content().contains("Jars that differ");
        // CommandLineRun asks for this file
        Files.delete(project.resolve("summary.md"));
        assertThat(FileTree.digest(project)).isEqualTo(before);
    }

    @Test
    void comparesAGradleProjectToo() throws Exception {
        git("rm", "--quiet", "pom.xml", "text/pom.xml", "app/pom.xml");
        write("settings.gradle", "include 'text', 'app'");
        write("gradle.properties", GRADLE_PROPERTIES);
        write("app/build.gradle", GRADLE.formatted("project(':text')"));
        write("text/build.gradle", GRADLE.formatted("'org.yaml:snakeyaml:2.2'"));
        git("add", ".");
        git("commit", "--quiet", "--message", "Build with Gradle");
        write("text/build.gradle", GRADLE.formatted("'org.yaml:snakeyaml:2.3'"));
        assertThat(CommandLineRun.of(project, "upgrade", "--base", "HEAD", "--verbose")
                        .ends(3)
                        .out())
                .contains("\n  Text.length(Text.java:4) spends more in Yaml.dump: +")
                .contains("\n  snakeyaml 2.2 -> 2.3\n")
                .contains("app, postage.yaml:8")
                .contains("calls(com.acme.Notes#write)")
                .containsPattern("per message +HEAD +now");
    }

    @Test
    void comparesTheOrdinaryTestsOfAProjectWithoutScenarios() throws Exception {
        String out = till(/* maven= */ true)
                .postage("upgrade", "--base", "HEAD", "--strict")
                .ends(3)
                .out();
        assertThat(out)
                .contains("TillTest.adds", "NOT CHECKED: TillTest.fails fails on both sides")
                .containsOnlyOnce("TillTest.fails");
    }

    @Test
    void comparesTheTestsOfAGradleProjectOnRequest() throws Exception {
        ShopProject shop = till(/* maven= */ false);
        shop.write("src/test/java/NewTest.java", """
                public class NewTest {
                    @org.junit.Test(timeout = 100)
                    public void hangs() throws Exception { Thread.currentThread().join(); }
                }
                """);
        shop.sh("git add .");
        String out = shop.postage("upgrade", "--base", "HEAD", "--tests", "--strict")
                .ends(1)
                .out();
        assertThat(out).contains("TillTest.adds", "1 fail", "NewTest.hangs: the test fails: ", "TestTimedOutException");
    }

    /** A project without scenarios, whose test costs more than at its commit. */
    private ShopProject till(boolean maven) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(maven, "");
        new TwoCommits(Map.of("src/main/java/Till.java", TILL, "src/test/java/TillTest.java", TILL_TEST))
                .commitAndEdit(shop);
        return shop;
    }

    @Test
    void reportsAMissingCommitAtOnce() throws Exception {
        assertThat(CommandLineRun.of(project, "upgrade", "--base", "origin/main")
                        .ends(1)
                        .err())
                .contains("there is no commit 'origin/main'");
    }
}
