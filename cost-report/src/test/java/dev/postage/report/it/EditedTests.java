package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.verdict.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A change that edits, deletes and disables tests along with their code. {@code postage compare} must run the base's
 * version of the edited tests on the new code, and must not run the others there.
 */
final class EditedTests {
    private static final String DRAWER = """
            package drawer;
            public class Drawer {
                static Object kept;
                static void add([[String|CharSequence]] item, int count) {
                    for (int i = 0; i < count * [[1|50]]; i++) kept = new int[4];
                }
                static void close(int count) { for (int i = 0; i < count; i++) kept = new int[ [[4|3]] ]; }
                static void open([[|boolean early]]) { for (int i = 0; i < [[20|900]]; i++) kept = new int[4]; }
            }
            """;
    private static final String TESTS = """
            package drawer;
            import java.nio.file.*;
            import org.junit.Test;
            public class DrawerTest {
                static int items;
                @org.junit.BeforeClass public static void read() throws Exception {
                    items = DrawerTest.class.getResourceAsStream("/items.txt").readAllBytes().length;
                }
                @Test public void adds() { Drawer.add("tea", items); [[|org.junit.Assert.assertNotNull(Drawer.kept);]] }
                @Test public void closes() { Drawer.close(items); }
                @Test public void opens() { Drawer.open([[|true]]); }
                [[@Test public void deleted() throws Exception { logRun(); }|]]
                [[|@org.junit.Ignore]] @Test public void disabled() throws Exception { logRun(); }
                static void logRun() throws Exception {
                    String code = "old";
                    try { Drawer.class.getDeclaredMethod("open"); } catch (NoSuchMethodException e) { code = "new"; }
                    Files.createTempFile(Path.of("%s"), code, "");
                }
            }
            """;

    private EditedTests() {}

    /** The files of a module, for {@link TwoCommits}. */
    static Map<String, String> filesFor(ShopProject shop, String module) throws IOException {
        return Map.of(
                module + "/src/main/java/drawer/Drawer.java",
                DRAWER,
                module + "/src/test/java/drawer/DrawerTest.java",
                TESTS.formatted(Files.createDirectory(log(shop))),
                module + "/src/test/resources/items.txt",
                "[[" + "x".repeat(20) + "|" + "x".repeat(9_000) + "]]");
    }

    static void assertDecidedByTheBasesTests(ShopProject shop, ComparisonResult found) {
        assertThat(found.sentences())
                .contains(
                        "Drawer.add(Drawer.java:5) has changed",
                        "DrawerTest.opens was edited and costs more",
                        "166 -> 7,206 instructions per call")
                .containsPattern("DrawerTest.adds (\\(drawer\\) )?objects 20.0 1,000.0");
        assertThat(found.brokenBy("drawer.DrawerTest.adds")).isNotEmpty();
        assertThat(found.brokenBy("drawer.DrawerTest.closes")).isEmpty();
        assertThat(found.checkedTests()).contains("drawer.DrawerTest.adds", "drawer.DrawerTest.closes");
        assertThat(found.uncheckedTests()).containsEntry("drawer.DrawerTest.opens", Unchecked.EDITED);
        assertThat(runsOfRemovedTests(shop)).isNotEmpty().allMatch(name -> name.startsWith("old"));
    }

    /** A name for each run of a deleted or disabled test, which starts with the code that it ran on: old or new. */
    static String[] runsOfRemovedTests(ShopProject shop) {
        return log(shop).toFile().list();
    }

    private static Path log(ShopProject shop) {
        return shop.folder().resolve("removed-tests");
    }
}
