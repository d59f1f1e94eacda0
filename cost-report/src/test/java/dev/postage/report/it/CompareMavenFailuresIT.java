package dev.postage.report.it;

import static dev.postage.report.it.MavenShop.plugins;
import static dev.postage.report.it.MavenShop.surefire;
import static dev.postage.report.it.ShopProject.FEW;
import static dev.postage.report.it.ShopProject.MANY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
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
    void checksTheOtherModulesButDoesNotPassAChangeThatOnlyACrashedModuleRuns() throws Exception {
        plugins(shop, "core", surefire("2.22.2", ""));
        shop.test("core", "test", "TillTest", "if (COUNTED) Runtime.getRuntime().halt(7);");
        shop.test("tool", "test", "TillTest", "if (COUNTED) System.exit(0);");
        shop.commit();
        shop.till("core", FEW - 1);
        shop.till("tool", MANY);

        String out = shop.compareIn(".").ends(4).out();

        assertThat(out)
                .contains(
                        "2 modules not checked; 2 changed methods: 1 checked, 1 not checked",
                        "NOT CHECKED: the module tool of the working tree has tests that finish only without the agent",
                        "Also not checked: core.");
        assertThat(ShopProject.logNamedIn(out)).contains("Process Exit Code: 0", "Process Exit Code: 7");
    }

    @Test
    void quotesTheCompilerAndKeepsSecretsOutOfTheLog() throws Exception {
        shop.commit();
        shop.write("tool/src/main/java/Broken.java", "class Broken { Missing field; }");

        String err = shop.compareIn("tool", "--", "-X", "-Ddb.password=hunter2-secret")
                .ends(1)
                .err();

        assertThat(err)
                .contains(
                        "the working tree does not build: it has an error at tool/src/main/java/Broken.java:1;",
                        "| tool/src/main/java/Broken.java:[1,16] cannot find symbol");
        assertThat(ShopProject.logNamedIn(err))
                .contains("COMPILATION ERROR", "db.password")
                .doesNotContain("hunter2");
    }
}
