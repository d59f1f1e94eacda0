package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test with so many calls that the agent stops totalling its methods, unless it runs a changed file. */
@Tag("ci")
final class CompareLongTestsIT {
    @TempDir
    private Path folder;

    @Test
    void isComparedByItsTotalsUntilAChangeReachesItLate() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "");
        shop.write(".gitignore", "target/");
        shop.write("src/main/java/shop/Weeks.java", """
                package shop;
                public class Weeks {
                    public static int next(int week) { return week % 52 + 1; }
                }
                """);
        shop.write("src/test/java/shop/WeeksTest.java", """
                package shop;
                public class WeeksTest {
                    @org.junit.Test public void wraps() {
                        int week = 1;
                        for (int i = 0; i < 20_000_000; i++) week = Weeks.next(week);
                        Late.add();
                    }
                    @org.junit.Test public void adds() { Other.add(); }
                }
                """);
        allocating(shop, "Late", ShopProject.FEW);
        allocating(shop, "Other", ShopProject.FEW);
        shop.commit();

        allocating(shop, "Other", ShopProject.FEW + 1);
        CommandLineRun elsewhere = shop.compareIn("").ends(0);

        assertThat(elsewhere.out()).contains("2 tests: 1 pass, 1 notice", "1 checked");
        assertThat(shop.detailsIn("")).containsIgnoringWhitespaces("include the test's own code: WeeksTest.wraps.");

        allocating(shop, "Other", ShopProject.FEW);
        allocating(shop, "Late", ShopProject.FEW + 1);
        CommandLineRun late = shop.compareIn("").ends(0);

        assertThat(late.err()).contains("reusing the counts of main");
        assertThat(late.out()).containsPattern("Late.add.* 86 -> 94 +10 -> 11").contains("1 checked");
    }

    private static void allocating(ShopProject shop, String name, int arrays) throws Exception {
        shop.write("src/main/java/shop/" + name + ".java", """
                package shop;
                public class %s {
                    static Object kept;
                    public static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; }
                }
                """.formatted(name, arrays));
    }
}
