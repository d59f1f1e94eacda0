package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code postage compare} accounts for every test that a build has run, and for the classes that it ran them with. */
@Tag("ci")
final class CompareAllTestsIT {

    private static final String TILL = """
            public class Till {
                static Object kept;
                static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; }
            }
            """;
    private static final String TEST =
            "public class %s { static int runs; @org.junit.Test public void runs() throws Exception { %s } }";

    /** Ends its JVM after the build has been told the results, and before the agent writes the counts. */
    private static final String LOSES_COUNTS = """
            Till.add();
            if (%s) Runtime.getRuntime().addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(0)));""";

    private ShopProject shop;
    private Path folder;

    @BeforeEach
    void writeProject(@TempDir Path scratch) throws IOException {
        folder = scratch;
        shop = new ShopProject(scratch);
        shop.write("src/main/java/Till.java", TILL.formatted(ShopProject.FEW));
        test("OtherTest", "Integer.toString(7);");
    }

    @Test
    void countsATestAgainIfItAlwaysFailsAtFirstOrItsCountsWereLost() throws Exception {
        shop.build(
                /* maven= */ true, "<rerunFailingTestsCount>2</rerunFailingTestsCount><reuseForks>false</reuseForks>");
        test("TillTest", "if (runs++ == 0) throw new AssertionError(); Till.add();");
        test("CartTest", LOSES_COUNTS.formatted(once()));

        assertThat(compareWithRegression().ends(3).out())
                .containsPattern("TillTest.runs +objects +10.0 +10,000.0")
                .contains("Till.add(Till.java:3) has changed", "1 pass, 2 fail")
                .doesNotContain("Missing", "not checked");
        assertThat(shop.detailsIn("."))
                .containsPattern("Counted again, because they failed at first or their counts were lost: "
                        + "CartTest[.\\w]*; TillTest.runs\\.");
        assertThat(FileTree.files(folder.resolve("cache"), "*.result")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leavesABuildFolderOutsideTheRepositoryAlone(boolean maven) throws Exception {
        Path outside = folder.resolve("builds");
        shop.build(maven, maven ? "" : "layout.buildDirectory = file('" + outside + "')");
        if (maven) {
            String pom = Files.readString(folder.resolve("shop/pom.xml"));
            shop.write("pom.xml", pom.replace("<build>", "<build><directory>" + outside + "</directory>"));
        }

        assertThat(compareWithRegression().ends(1).err()).contains(outside + ", which is outside the repository");
        assertThat(outside.resolve("classes")).doesNotExist();
    }

    /** An expression that is true only the first time that any JVM evaluates it. */
    private String once() {
        return "new java.io.File(\"" + folder.resolve("ran") + "\").createNewFile()";
    }

    private void test(String name, String body) throws IOException {
        shop.write("src/test/java/" + name + ".java", TEST.formatted(name, body));
    }

    private CommandLineRun compareWithRegression() throws Exception {
        shop.commit();
        shop.write("src/main/java/Till.java", TILL.formatted(10_000));
        return shop.compareIn(".");
    }
}
