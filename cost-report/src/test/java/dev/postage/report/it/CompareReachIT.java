package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a heavy suite and a cached base, only the tests that a change reaches are counted. */
@Tag("ci")
final class CompareReachIT {
    private static final String SKIPS = "The change cannot reach";

    @TempDir
    private Path folder;

    private ShopProject shop;

    @ParameterizedTest(name = "with Maven: {0}")
    @ValueSource(booleans = {true, false})
    void theOwnBuildHasNoAgentAndTheOtherRowsAreCarriedForward(boolean maven) throws Exception {
        commitHeavySuite(maven);
        shop.compareIn("", "--in-place").ends(0);

        allocating("Till", ShopProject.FEW + 1);
        CommandLineRun small = shop.compareIn("", "--in-place").ends(0);

        assertThat(small.out()).contains("1 test: 1 notice", "1 checked");
        assertThat(shop.detailsIn("")).contains(SKIPS + " 2 test classes");
        assertThat(heavyRuns()).containsExactly("counted", "plain");

        shop.commit();
        allocating("Drawer", ShopProject.FEW + 1);
        assertThat(shop.compareIn("", "--in-place").ends(0).out())
                .as("a row from the first commit")
                .containsPattern("Drawer.add.* 86 -> 94");

        allocating("Drawer", ShopProject.FEW);
        allocating("Till", ShopProject.MANY);
        assertThat(shop.compareIn("", "--in-place").ends(3).out())
                .as("a row from the second")
                .containsPattern("Till.add.* 94 -> ");
        assertThat(heavyRuns().subList(2, 4)).containsExactly("plain", "plain");
    }

    private List<String> heavyRuns() throws IOException {
        return Files.readAllLines(folder.resolve("heavy"));
    }

    private void commitHeavySuite(boolean maven) throws Exception {
        // counts in place only compare with those of a copy whose path is not much longer
        shop = new ShopProject(folder.resolve("long".repeat(30)));
        shop.build(maven, "");
        shop.write(".gitignore", "target/\nbuild/\n.gradle/\n");
        shop.write("src/main/java/shop/Hashes.java", """
                package shop;
                public class Hashes {
                    public static int sum() { int sum = 0; for (int i = 0; i < 1_500_000_000; i++) sum += i; return sum; }
                }
                """);
        shop.write("src/test/java/shop/HeavyTest.java", """
                package shop;
                import java.nio.file.*;
                public class HeavyTest {
                    @org.junit.Test public void sums() throws Exception {
                        boolean counted = ClassLoader.getSystemResource("dev/postage/agent/CostAgent.class") != null;
                        Files.writeString(Path.of("%s"), counted ? "counted\\n" : "plain\\n",
                                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                        Hashes.sum();
                    }
                }
                """.formatted(folder.resolve("heavy")));
        for (String name : List.of("Till", "Drawer")) {
            allocating(name, ShopProject.FEW);
            shop.write(
                    "src/test/java/shop/" + name + "Test.java",
                    "package shop; public class %1$sTest { @org.junit.Test public void adds() { %1$s.add(); } }"
                            .formatted(name));
        }
        shop.commit();
    }

    private void allocating(String name, int arrays) throws IOException {
        shop.write("src/main/java/shop/" + name + ".java", """
                package shop;
                public class %s {
                    static Object kept;
                    public static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; }
                }
                """.formatted(name, arrays));
    }
}
