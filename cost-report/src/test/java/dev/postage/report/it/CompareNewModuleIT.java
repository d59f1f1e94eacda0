package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a change that adds a module, which the user's folder or arguments select. */
@Tag("ci")
final class CompareNewModuleIT {
    @TempDir
    private Path folder;

    @Test
    void aNewModulePassesInItsOwnFolder() throws Exception {
        ShopProject shop = MavenShop.in(folder);
        shop.write("pom.xml", MavenShop.PARENT.replace("<module>app</module>", ""));
        shop.sh("mv app ..");
        shop.commit();
        shop.sh("mv ../app .");
        shop.write("pom.xml", MavenShop.PARENT);

        assertThat(sentences(shop.compareIn("app").ends(0)))
                .contains("main does not have this module", "1 changed method: 1 new");
    }

    @Test
    void growthFailsInFailsafesTestOfARenamedModuleThatMavenSelects() throws Exception {
        ShopProject shop = MavenShop.in(folder);
        MavenShop.plugins(shop, "tool", MavenShop.failsafe());
        shop.sh("rm tool/src/test/java/tool/TillTest.java");
        shop.test("tool", "test", "TillIT", "Till.add();");
        shop.commit();
        shop.till("tool", 100_000);
        shop.sh("mv tool kit");
        MavenShop.plugins(shop, "kit", MavenShop.failsafe());
        shop.write("pom.xml", MavenShop.PARENT.replace("tool", "kit"));

        assertThat(sentences(shop.compareIn("", "--", "-pl", ":kit", "clean", "verify")
                        .ends(3)))
                .contains("tool.Till.add(Till.java:4)", "TillIT.adds", "1 changed method: 1 checked")
                .doesNotContain("any more");
    }

    @Test
    void aMisspeltModuleIsAnError() throws Exception {
        ShopProject shop = MavenShop.in(folder);
        shop.commit();

        assertThat(shop.compareIn("", "--", "-pl", "tol").ends(1).err().replaceAll("\\s+", " "))
                .contains("Could not find the selected project");
    }

    @Test
    void gradleRunsTheTaskOfANewProject() throws Exception {
        ShopProject shop = GradleShop.in(folder);
        shop.commit();
        shop.write("settings.gradle", "include 'core', 'app', 'tool', 'kit'");
        shop.sh("echo \"project(':kit') { dependencies { implementation project(':core') } }\" >>build.gradle");
        shop.till("kit", ShopProject.FEW);
        shop.test("kit", "test", "KitTest", "Till.add(); core.Till.add();");

        assertThat(sentences(shop.compareIn("", "--", ":kit:test", "--tests", "*KitTest")
                        .ends(0)))
                .contains("main does not have kit", "1 changed method: 1 new");
    }

    private static String sentences(CommandLineRun run) {
        return run.out().replaceAll("\\s+", " ");
    }
}
