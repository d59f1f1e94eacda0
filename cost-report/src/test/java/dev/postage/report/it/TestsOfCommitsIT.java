package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code upgrade --base --tests} on a project whose tests time out. */
@Tag("ci")
@Tag("alone")
final class TestsOfCommitsIT {
    private static final String PARENT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version><packaging>pom</packaging>
              <modules><module>jupiter</module><module>vintage</module><module>ng</module></modules>
              <properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target></properties>
              <build><plugins><plugin>
                <artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
                <configuration><argLine>-XX:TieredStopAtLevel=1</argLine></configuration>
              </plugin></plugins></build>
            </project>
            """;

    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>
              <dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>
            </project>
            """;

    /**
     * With the usual timeouts, {@code addLate} waits until the framework interrupts it. With longer ones, {@code add}
     * outlasts the usual timeout. The work comes last, so a test that is cut short never sees it. The tests initialise
     * this class before their clock starts.
     */
    private static final String TILL = """
            class Till {
                static String jvm = "" + java.lang.management.ManagementFactory.getRuntimeMXBean().getInputArguments();
                static final boolean COUNTED = jvm.contains("timeouts="), USUAL = jvm.contains("timeouts=usual");
                static void add() throws Exception {
                    if (COUNTED) Thread.sleep(2100);
                    for (int i = 0; i < %d; i++) kept = new int[4];
                }
                static void addLate() throws Exception { if (USUAL) Thread.sleep(600_000); add(); }
                static Object kept;
            }
            """;

    private static final String JUPITER = """
            import java.time.Duration;
            import org.junit.jupiter.api.*;
            class TillTest {
                static final Duration LIMIT = Duration.ofSeconds(Till.COUNTED ? 2 : 600);
                @Test @Timeout(2) void annotated() throws Exception { Till.addLate(); }
                @Test void asserted() { Assertions.assertTimeout(LIMIT, Till::add); }
                @Test void preempted() { Assertions.assertTimeoutPreemptively(LIMIT, Till::addLate); }
                @Nested class Inner {
                    @RepeatedTest(1) @Timeout(2) void repeated() throws Exception { Till.addLate(); }
                }
            }
            """;

    private static final String TEST = """
            public class TillTest {
                static { Till.kept = null; }
                @%s public void adds() throws Exception { Till.addLate(); }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void countsTestsThatTimeOutOnlyWithTheAgentToTheirEnd() throws Exception {
        write("pom.xml", PARENT);
        write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        write("jupiter/pom.xml", MODULE.formatted("jupiter", "org.junit.jupiter", "junit-jupiter", "5.14.4"));
        write("jupiter/src/test/java/TillTest.java", JUPITER);
        write("vintage/pom.xml", MODULE.formatted("vintage", "junit", "junit", "4.13.2"));
        write("vintage/src/test/java/TillTest.java", TEST.formatted("org.junit.Test(timeout = 2000)"));
        write("ng/pom.xml", MODULE.formatted("ng", "org.testng", "testng", "7.11.0"));
        write("ng/src/test/java/TillTest.java", TEST.formatted("org.testng.annotations.Test(timeOut = 2000)"));
        writeTills(10);
        commit();
        compare().ends(0);
        assertThat(new ShopProject(folder).detailsIn(""))
                .contains(
                        "Timed out only with the agent, and counted again with a longer timeout: jupiter, TillTest",
                        "3 more")
                .doesNotContain("NOT CHECKED");

        writeTills(1_000_000);
        CommandLineRun grown = compare().ends(3);
        assertThat(grown.err()).contains("reusing the counts of HEAD from the cache");
        assertThat(grown.out()).contains("Till.add(Till.java:6)", "6 fail");
    }

    /** Runs once. Repeating it without a cache would instrument the JDK in each of some twenty test JVMs. */
    private CommandLineRun compare() throws IOException {
        CommandLineRun run = new ShopProject(folder).postage("upgrade", "--base", "HEAD", "--tests");
        assertThat(run.out().lines()).hasSizeLessThanOrEqualTo(29);
        return run;
    }

    private void writeTills(int items) throws IOException {
        for (String module : List.of("jupiter", "vintage", "ng")) {
            write(module + "/src/main/java/Till.java", TILL.formatted(items));
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("shop").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void commit() throws Exception {
        String script =
                "git init -q && git add . && git -c user.name=Ann -c user.email=ann@acme.example commit -qm Start";
        Process git = new ProcessBuilder("sh", "-c", script)
                .directory(folder.resolve("shop").toFile())
                .start();
        assertThat(git.waitFor()).isZero();
    }
}
