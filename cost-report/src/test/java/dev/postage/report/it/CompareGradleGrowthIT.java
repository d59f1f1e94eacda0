package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One failing comparison of the {@link GradleShop}, in which code, resources and tests have changed. */
@Tag("ci")
final class CompareGradleGrowthIT {
    private static final String READER = """
            package %s;
            class Rounds { static void run(String name) {
                var in = Rounds.class.getResourceAsStream(name);
                for (int i = in == null ? 1 : new java.util.Scanner(in).nextInt(); i > 0; i--) String.valueOf(i);
            } }""";

    /** Only reaches the changed code if no earlier run has left its traces. */
    private static final String NEEDS_FRESH_FILES = """
            boolean pending = new java.io.File("pending.txt").delete();
            boolean first = new java.io.File("store/index").mkdirs();
            if (pending && first) core.Till.add();""";

    private static ShopProject shop;
    private static ComparisonResult found;
    private static String out;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        shop = GradleShop.in(folder);
        shop.write("gradle/wrapper/gradle-wrapper.properties", "");
        shop.write("pom.xml", "<project><modelVersion>4.0.0</modelVersion><dependencies/></project>");
        shop.write("settings.gradle", "include 'core', 'app', 'tool', 'desk', 'drawer'");
        shop.write("desk/build.gradle", "dependencies { implementation project(':core') }");
        shop.test("core", "test", "TillTest", "Runtime.getRuntime().halt(7);");
        shop.write("desk/pending.txt", "one order");
        shop.till("desk", ShopProject.FEW);
        shop.test("desk", "test", "OrderTest", NEEDS_FRESH_FILES);
        writeReader("app", "core.txt");
        writeReader("tool", "tool.txt");
        shop.write("core/src/main/resources/core.txt", "1");
        new TwoCommits(EditedTests.filesFor(shop, "drawer")).commitAndEdit(shop);

        shop.till("core", ShopProject.MANY);
        for (String file : List.of(
                "core/src/main/resources/core", "tool/src/main/resources/tool", "core/src/main/resources/unread")) {
            shop.write(file + ".txt", "200000");
        }
        found = ComparisonResult.of(shop, ".", 3);
        out = found.run().out();
    }

    private static void writeReader(String module, String resource) throws IOException {
        shop.write(module + "/src/main/java/" + module + "/Rounds.java", READER.formatted(module));
        shop.test(module, "test", "TillTest", "Rounds.run(\"/" + resource + "\");");
    }

    @Test
    void findsTheChangedLineDespiteAPomThatOnlyListsDependencies() {
        assertThat(out).contains("Till.add(Till.java:4)");
    }

    @Test
    void outlivesACrash() {
        assertThat(found.details()).contains("NOT CHECKED: the module core");
        assertThat(found.run().err()).contains("exit value 7");
    }

    @Test
    void blamesTheResourcesOfAProjectAndOfItsSiblingsJar() {
        assertThat(out).contains("Postage-Accept: core.txt +", "Postage-Accept: tool.txt +");
        // the screen only has room for the first cause
        assertThat(found.details())
                .contains("core.txt has", "tool.txt has")
                .doesNotContain("unread.txt has", "also changed");
    }

    @Test
    void aSecondRunStartsWithoutTheFilesOfTheFirst() {
        assertThat(out).contains("Postage-Accept: core.Till#add +");
        assertThat(found.details()).doesNotContain("Could not be counted again");
    }

    @Test
    void runsTheBasesTestsExceptThoseRemoved() {
        EditedTests.assertDecidedByTheBasesTests(shop, found);
    }
}
