package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One comparison whose tests put secrets into their names and failures. One of them fails only without JaCoCo. */
@Tag("ci")
final class CompareSecretsIT {
    private static final Map<String, String> VARIABLES =
            Map.of("ALERTS", "https://chat.example.invalid/w3Jd8nQ5xT1b", "LICENCE", "correct horse battery");
    private static final String SETTINGS =
            "COLOUR=turquoise\nAPI_TOKEN=hunter2-one\npassword: 'two hunter2'\nDB=pg://ann:hunter2@db";

    private static final String TILL =
            "package tool; class Till { static Object kept; static void add() { kept = [[new int[4] |null]]; } }";
    private static final String TESTS = """
            package tool;
            import java.nio.file.*;
            import org.junit.jupiter.api.*;
            class TillTest {
                @TestFactory DynamicTest posts() {
                    return DynamicTest.dynamicTest("to " + System.getenv("ALERTS"), Till::add);
                }
                @Test void pays() {
                    Till.add();
                    Assertions.assertNotNull(Till.kept, System.getenv("LICENCE") + " " + "Zk4pR7vB2m".repeat(2));
                }
                @Test void reflects() throws Exception { Integer.class.getDeclaredField("value").setAccessible(true); }
                [[|@Test void logsIn() throws Exception { throw new Error("" + Files.readAllLines(Path.of(".env"))); }]]
                [[|@Test void covers() throws Exception { Class.forName("org.jacoco.agent.rt.RT"); }]]
            }
            """;

    @TempDir
    private static Path folder;

    private static String out;
    private static String err;

    @BeforeAll
    static void compare() throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "tool");
        String jacoco = MavenShop.plugin(
                "jacoco-maven-plugin", "0.8.8", "<groupId>org.jacoco</groupId>" + MavenShop.execution("prepare-agent"));
        String jupiter = MavenShop.dependency("org.junit.jupiter:junit-jupiter:5.14.4");
        shop.write("tool/pom.xml", MavenShop.MODULE.formatted("tool", jupiter, jacoco));
        shop.write(".gitignore", ".env");
        shop.write("tool/.env", SETTINGS);
        new TwoCommits(Map.of(
                        "tool/src/main/java/tool/Till.java", TILL, "tool/src/test/java/tool/TillTest.java", TESTS))
                .commitAndEdit(shop);
        Map<String, String> variables = new HashMap<>(VARIABLES);
        variables.put("POSTAGE_CACHE", shop.warmCache());
        String command = "compare main --include .env --json ../../json --markdown ../../markdown -o ../../page.html";
        // the log of the build stays, so it must not be in the folder that has to end up empty
        List<String> options = List.of("-Djava.io.tmpdir=" + folder);

        CommandLineRun run = CommandLineProcess.startIn(
                        folder.resolve("shop/tool"), folder, options, variables, List.of(command.split(" ")))
                .ends(1);
        out = run.out();
        err = run.err();
    }

    @Test
    void publishesNoSecret() throws IOException {
        assertThat(folder.resolve("json"))
                .content()
                .contains("posts -- to https://chat.example.invalid/***", "AssertionFailedError; see its message");
        for (String file : List.of("json", "markdown", "page.html", "summary.md")) {
            assertThat(Files.readString(folder.resolve(file)))
                    .contains("pays")
                    .doesNotContain("w3Jd8nQ5xT1b", "horse", "Zk4pR7vB2m", "hunter2", "turquoise");
        }
    }

    @Test
    void showsAnIncludedFileWithoutItsSecrets() throws IOException {
        assertThat(List.of(err, ShopProject.logNamedIn(out)))
                .allSatisfy(text -> assertThat(text).contains("turquoise").doesNotContain("hunter2"));
    }

    @Test
    void explainsATestThatNeedsJacocoButKeepsThePackageOpenThatJacocoOpens() {
        assertThat(out)
                .contains(
                        "TillTest.covers failed with java.lang.ClassNotFoundException", "without JaCoCo", "The log is")
                .doesNotContain("reflects");
    }
}
