package dev.postage.report.it;

import static dev.postage.report.it.MavenShop.execution;
import static dev.postage.report.it.MavenShop.plugin;
import static dev.postage.report.it.MavenShop.plugins;
import static dev.postage.report.it.MavenShop.surefire;
import static dev.postage.report.it.ShopProject.FEW;
import static dev.postage.report.it.ShopProject.MANY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code compare} on a {@link MavenShop} whose tests crash or fail, or whose code does not compile. */
@Tag("ci")
final class CompareMavenFailuresIT {
    private ShopProject shop;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = MavenShop.in(folder);
    }

    /** Surefire 2 only logs the crash, whereas Surefire 3 fails the module. */
    @Test
    void givesOtherModulesTheirVerdictIfOneCrashesWithTheAgent() throws Exception {
        plugins(shop, "core", surefire("2.22.2", ""));
        shop.test("core", "test", "TillTest", "if (COUNTED) Runtime.getRuntime().halt(7);");
        shop.commit();
        shop.till("core", MANY);

        String out = shop.compareIn(".").ends(3).out();

        assertThat(out)
                .contains(
                        "Till.add(Till.java:4)",
                        "NOT CHECKED: the module core of the working tree has tests that finish only without the agent");
        assertThat(ShopProject.logNamedIn(out)).contains("Process Exit Code: 7");
    }

    @Test
    void doesNotPassAChangeThatOnlyACrashedModuleRuns() throws Exception {
        shop.test("tool", "test", "TillTest", "if (COUNTED) System.exit(0);");
        shop.commit();
        shop.till("app", FEW - 1);
        shop.till("tool", MANY);

        String out = shop.compareIn(".").ends(4).out();

        assertThat(out)
                .contains(
                        "1 module not checked; 2 changed methods: 1 checked, 1 not checked",
                        "NOT CHECKED: the module tool of the working tree has tests that finish only without the agent");
        assertThat(ShopProject.logNamedIn(out)).contains("Process Exit Code: 0");
    }

    @Test
    void explainsFailedTestsWithoutTheSecretsOfIncludedFiles() throws Exception {
        plugins(
                shop,
                "tool",
                plugin("jacoco-maven-plugin", "0.8.8", "<groupId>org.jacoco</groupId>" + execution("prepare-agent")));
        shop.test("tool", "test", "ReflectingTest", "Integer.class.getDeclaredField(\"value\").setAccessible(true);");
        shop.test("tool", "test", "CoverageTest", "Class.forName(\"org.jacoco.agent.rt.RT\");");
        shop.write(".gitignore", ".env");
        shop.write(
                "tool/.env",
                "COLOUR=turquoise\nAPI_TOKEN=hunter2-one\npassword: 'two hunter2'\nDB=pg://ann:hunter2@db");
        shop.test(
                "tool",
                "test",
                "LoginTest",
                "throw new Error(\"\" + java.nio.file.Files.readAllLines(java.nio.file.Path.of(\".env\")));");
        shop.commit();

        String out = shop.compareIn("tool", "--include", ".env").ends(0).out();

        assertThat(out)
                .contains(
                        "CoverageTest.adds failed with java.lang.ClassNotFoundException",
                        "without JaCoCo",
                        "The log is")
                .doesNotContain("ReflectingTest");
        assertThat(List.of(out, ShopProject.logNamedIn(shop.detailsIn("tool"))))
                .allSatisfy(text -> assertThat(text).contains("turquoise").doesNotContain("hunter2"));
    }

    @Test
    void quotesTheCompilerAndKeepsSecretsOutOfTheLog() throws Exception {
        shop.commit();
        shop.write("tool/src/main/java/Broken.java", "class Broken { Missing field; }");

        String err = shop.compareIn("tool", "--", "-X", "-Ddb.password=hunter2-secret")
                .ends(1)
                .err();

        assertThat(err)
                .contains("the working tree does not build: tool/src/main/java/Broken.java:[1,16] cannot find symbol");
        assertThat(ShopProject.logNamedIn(err))
                .contains("COMPILATION ERROR", "db.password")
                .doesNotContain("hunter2");
    }
}
