package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code postage compare} runs the base's version of an edited test on the new code. */
@Tag("ci")
final class CompareEditedIT {
    private static final String BOTH = "\\[\\[(?!\\[)(.*?)\\|(.*?)]]";

    /** In these sources, {@code [[before|after]]} has the text of both commits. */
    private static final String TILL = """
    public class Till {
        static Object kept;
        static void add([[String|CharSequence]] item, int count) {
            for (int i = 0; i < count * [[1|50]]; i++) kept = new int[4];
        }
        static void close(int count) { for (int i = 0; i < count; i++) kept = new int[[[4|3]]]; }
        static void open([[|boolean early]]) { for (int i = 0; i < [[20|900]]; i++) kept = new int[4]; }
    }
    """;

    private static final String TESTS = """
    import java.nio.file.*;
    import org.junit.Test;
    public class TillTest {
        static int items;
        @org.junit.BeforeClass public static void read() throws Exception {
            items = TillTest.class.getResourceAsStream("/items.txt").readAllBytes().length;
        }
        @Test public void adds() { Till.add("tea", items); [[|org.junit.Assert.assertNotNull(Till.kept);]] }
        @Test public void closes() { Till.close(items); }
        @Test public void opens() { Till.open([[|true]]); }
        [[@Test public void deleted() throws Exception { mark(); }|]]
        [[|@org.junit.Ignore]] @Test public void disabled() throws Exception { mark(); }
        static void mark() throws Exception { Files.createTempFile(Path.of("%s"), "ran", ""); }
    }
    """;

    @Test
    void mavenRunsTheBasesTestsExceptThoseRemoved(@TempDir Path folder) throws Exception {
        compareEditedTests(/* maven= */ true, folder);
    }

    @Test
    void gradleRunsTheBasesTestsExceptThoseRemoved(@TempDir Path folder) throws Exception {
        compareEditedTests(/* maven= */ false, folder);
    }

    @ParameterizedTest(name = "with Maven: {0}")
    @ValueSource(booleans = {true, false})
    void namesTheOldTestsThatOverflowOrNeverEnd(boolean maven, @TempDir Path folder) throws Exception {
        String till = """
        public class Till {
            static void add() { [[|add();]] }
            static void close() throws Exception { [[|Thread.currentThread().join();]] }
            static int open() { return [[1|2]]; }
        }
        """;
        String tests = """
        public class TillTest {
            @org.junit.Test public void adds() { [[Till.add();|]] }
            @org.junit.Test public void closes() throws Exception { [[Till.close();|]] }
            @org.junit.Test public void opens() { Till.open(); [[|Till.open();]] }
            @org.junit.Test public void exists() { new Till(); }
        }
        """;
        ShopProject shop = new ShopProject(folder);
        shop.build(maven, "");
        for (String side : List.of("$1", "$2")) {
            shop.write("src/main/java/Till.java", till.replaceAll(BOTH, side));
            shop.write("src/test/java/TillTest.java", tests.replaceAll(BOTH, side));
            if (side.equals("$1")) {
                shop.commit();
            }
        }

        String out = shop.compare(folder.resolve("cache").toString(), ".")
                .ends(0)
                .out()
                .replaceAll("\\s+", " ");

        assertThat(out)
                .startsWith("Passed, but an old test now")
                .contains(
                        "TillTest.closes never ends on the new code",
                        "TillTest.adds overflows the stack on the new code: Till.add keeps calling itself",
                        "3 changed methods: 1 checked");
    }

    private static void compareEditedTests(boolean maven, Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        Path marks = Files.createDirectory(folder.resolve("marks"));
        shop.build(maven, "");
        write(shop, "$1", marks, 20);
        shop.commit();
        write(shop, "$2", marks, 9_000);

        String out = shop.compare(folder.resolve("cache").toString(), ".")
                .ends(3)
                .out()
                .replaceAll("\\s+", " ");

        assertThat(out)
                .contains(
                        "Till.add(Till.java:4) has changed",
                        "TillTest.adds objects 20.0 1,000.0",
                        "TillTest.opens was edited and costs more",
                        "166 -> 7,206 instructions per call",
                        "1 pass, 1 fail, 1 edited");
        assertThat(FileTree.files(marks, "ran*"))
                .as("only the first run of the base")
                .hasSize(2);
    }

    private static void write(ShopProject shop, String side, Path marks, int items) throws IOException {
        shop.write("src/main/java/Till.java", TILL.replaceAll(BOTH, side));
        shop.write("src/test/java/TillTest.java", TESTS.formatted(marks).replaceAll(BOTH, side));
        shop.write("src/test/resources/items.txt", "x".repeat(items));
    }
}
