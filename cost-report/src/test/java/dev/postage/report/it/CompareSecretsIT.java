package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.git.GitShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a comparison whose tests put secrets into their names and failures. */
@Tag("ci")
final class CompareSecretsIT {
    private static final String TESTS = """
            package shop;
            import org.junit.jupiter.api.*;
            class AlertsTest {
                @TestFactory DynamicTest posts() {
                    return DynamicTest.dynamicTest("to " + System.getenv("ALERTS"), Till::add);
                }
                @Test void pays() {
                    Till.add();
                    Assertions.assertNotNull(Till.kept, System.getenv("LICENCE") + " " + "Zk4pR7vB2m".repeat(2));
                }
            }
            """;
    private static final String SCRIPT = """
            ALERTS=https://chat.example.invalid/w3Jd8nQ5xT1b LICENCE='correct horse battery' POSTAGE_CACHE='%s' \\
                GITHUB_STEP_SUMMARY=../summary '%s/bin/java' %s -cp '%s' dev.postage.report.cli.Main compare main \\
                --json ../json --markdown ../markdown --output ../page.html || true
            """;

    @Test
    void publishesNoSecret(@TempDir Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "");
        shop.dependOn("org.junit.jupiter:junit-jupiter:5.14.4");
        shop.write("src/test/java/shop/AlertsTest.java", TESTS);
        String till = "package shop; class Till { static Object kept; static void add() { kept = %s; } }";
        shop.write("src/main/java/shop/Till.java", till.formatted("new int[4]"));
        shop.commit();
        shop.write("src/main/java/shop/Till.java", till.formatted("null"));

        String output = GitShell.run(
                folder.resolve("shop"),
                SCRIPT.formatted(
                        shop.warmCache(),
                        System.getProperty("java.home"),
                        String.join(" ", CommandLineProcess.FLAGS),
                        System.getProperty("java.class.path")));

        assertThat(folder.resolve("json"))
                .as(output)
                .content()
                .contains("posts -- to https://chat.example.invalid/***", "AssertionFailedError: *** *** ==>");
        for (String file : List.of("json", "markdown", "page.html", "summary")) {
            assertThat(Files.readString(folder.resolve(file)))
                    .contains("pays")
                    .doesNotContain("w3Jd8nQ5xT1b", "horse", "Zk4pR7vB2m");
        }
    }
}
