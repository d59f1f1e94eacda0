package dev.postage.report.it;

import static dev.postage.report.it.MavenShop.PARENT;
import static dev.postage.report.it.MavenShop.execution;
import static dev.postage.report.it.MavenShop.plugin;
import static dev.postage.report.it.MavenShop.plugins;
import static dev.postage.report.it.MavenShop.surefire;
import static dev.postage.report.it.ShopProject.FEW;
import static dev.postage.report.it.ShopProject.MANY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code compare} on variants of the {@link MavenShop}. */
@Tag("ci")
final class CompareMavenIT {
    private ShopProject shop;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = MavenShop.in(folder);
    }

    @Test
    void buildsEachSideOnceAndOnlyAsFarAsTheReachedTestsNeed() throws Exception {
        Path builds = Files.createDirectory(shop.folder().resolve("builds"));
        shop.write(".mvn/jvm.config", ShopProject.BUILD_JVM + " -Xlog:gc:file=" + builds + "/%p");
        shop.write("pom.xml", PARENT.replace("<build>", "<build><outputDirectory>compiled/code</outputDirectory>"));
        String cannotPackage = "<configuration><archive><manifestFile>missing</manifestFile></archive></configuration>";
        plugins(shop, "core", plugin("maven-jar-plugin", "3.4.2", cannotPackage));
        shop.write("tool/src/main/java/Broken.java", "does not compile");
        new TwoCommits(Map.of("app/src/main/java/Kit.java", "class Kit { int size() { return [[1|2]]; } }"))
                .commitAndEdit(shop);

        assertThat(shop.compareIn(".").ends(0).out()).contains("Kit.size");
        assertThat(shop.detailsIn(".")).contains("cannot reach: core; tool.").doesNotContain("NOT CHECKED");
        assertThat(builds.toFile().list()).hasSize(2);

        // the cached counts lack the module that this change reaches too, but that one has no tests
        shop.sh("git checkout -q app");
        shop.till("core", FEW - 1);

        assertThat(shop.compareWithCachedBase(".").ends(0).out().lines()).hasSizeLessThan(10);
        assertThat(shop.detailsIn(".")).contains("Skipped the modules that the change cannot reach: tool.");
        // one more build, and two for the same comparison without a cache
        assertThat(builds.toFile().list()).hasSize(2 + 1 + 2);
    }

    @Test
    void packagesTheSiblingsThatAModuleNeedsAndCountsItAgainOnTheNewerJdkOfTheBase() throws Exception {
        String needsJars = plugin("maven-dependency-plugin", "3.8.1", execution("copy-dependencies"));
        plugins(shop, "core", plugin("maven-jar-plugin", "3.4.2", ""));
        plugins(shop, "app", needsJars);
        shop.commit();
        plugins(shop, "app", needsJars + surefire("3.5.4", "<jvm>" + TestedJava.home(21) + "/bin/java</jvm>"));
        shop.till("core", FEW + 1);
        shop.till("tool", MANY);

        ComparisonResult found = ComparisonResult.of(shop, "app/src", 0);

        assertThat(found.checkedTests()).containsExactly("app.TillTest.adds");
        assertThat(found.sentences()).contains("Till.add(Till.java:4) 1 86 -> 94", "Both ran on Java 25");
    }

    @Test
    void failsALongerSearchThatOnlyAnIntrinsicPaysFor() throws Exception {
        String till = """
                package tool;
                class Till {
                    static final String TEXT = ";" + "a".repeat(200_000) + "!";
                    static void add() { for (int i = 0; i < 100; i++) TEXT.indexOf(';'); }
                }
                """;
        shop.write("tool/src/main/java/tool/Till.java", till);
        shop.commit();
        shop.write("tool/src/main/java/tool/Till.java", till.replace("';'", "'!'"));

        assertThat(shop.compareIn(".").ends(3).out())
                .contains("Till.add", "bytes processed")
                .doesNotContain("not been tested");
    }
}
