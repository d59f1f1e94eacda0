package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare --shard} with real builds, and {@code postage merge} of its results. */
@Tag("ci")
final class CompareShardsIT {
    @TempDir
    Path folder;

    /** By their names, {@code CartTest} is in the second of two shards, and the other classes are in the first. */
    @Test
    void mavenShardsFollowARenamedClassAndGiveOneVerdict() throws Exception {
        ShopProject shop = shop("TillTest", "CartTest");
        shop.sh("cd src/test/java; sed s/Cart/Basket/ CartTest.java >BasketTest.java; rm CartTest.java");
        writeTill(shop, 900);

        assertThat(shard(shop, "1/2").ends(0).out()).contains("only shard 1/2", "1 test: 1 pass");
        assertThat(shop.postage("merge", "1.json").ends(2).err()).contains("shard 2/2 is missing");
        shard(shop, "2/2").ends(3);

        assertThat(shop.postage("merge", "2.json", "1.json").ends(3).out().replaceAll("\\s+", " "))
                .contains(
                        "Till.add(Till.java:3) has changed",
                        "BasketTest.adds (shard 2) objects 20.0 900.0",
                        "1 pass, 1 fail; 1 changed method: 1 checked")
                .doesNotContain("NOT CHECKED", "only shard");

        writeTest(shop, "NewTest");
        CommandLineRun withNewClass = shard(shop, "1/2").ends(0);

        assertThat(withNewClass.err()).contains("reusing the counts");
        assertThat(withNewClass.out()).contains("1 pass, 1 new");
        assertThat(shop.postage("merge", "1.json", "2.json").ends(2).err()).contains("different commits");
    }

    @Test
    void scenariosAndASuiteFileOfTestNgRunInTheFirstShardAndAnEmptyShardPasses() throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "suite", "tool");
        String suiteFile = MavenShop.surefire("3.5.4", "<suiteXmlFiles><file>suite.xml</file></suiteXmlFiles>");
        shop.write(
                "suite/pom.xml",
                MavenShop.MODULE.formatted("suite", MavenShop.dependency("org.testng:testng:7.10.2"), suiteFile));
        shop.write("suite/suite.xml", """
                <suite name="shop"><test name="cart"><classes><class name="CartTest"/></classes></test></suite>
                """);
        shop.write("suite/src/test/java/CartTest.java", """
                public class CartTest { @org.testng.annotations.Test public void adds() { suite.Till.add(); } }
                """);
        shop.write("tool/src/main/java/Main.java", """
                public class Main {
                    public static void main(String[] a) { for (int i = Integer.parseInt(a[0]); i > 0; i--) tool.Till.add(); }
                }
                """);
        shop.write("tool/postage.yaml", """
                schema: 2
                messages: 12
                scenarios:
                  - {name: checkout, main: Main, arguments: ['{n}'], delivery: 'tool.Till#add'}
                """);
        shop.commit();
        shop.till("suite", ShopProject.FEW - 1);
        shop.till("tool", 10_000);

        assertThat(shard(shop, "1/2").ends(3).out()).contains("checkout", "TillTest.adds");
        assertThat(shard(shop, "2/2").ends(0).out())
                .contains("no tests in this shard")
                .doesNotContain("checkout");
        assertThat(shop.postage("merge", "1.json", "2.json").ends(3).out())
                .contains("2 tests in 2 suites: 1 pass, 1 fail");
    }

    private ShopProject shop(String... tests) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        writeTill(shop, 20);
        for (String test : tests) {
            writeTest(shop, test);
        }
        shop.commit();
        return shop;
    }

    private static CommandLineRun shard(ShopProject shop, String shard) throws IOException {
        return shop.postage(
                "compare", "main", "--require-checked", "--shard", shard, "--json", shard.charAt(0) + ".json");
    }

    private static void writeTill(ShopProject shop, int items) throws IOException {
        shop.write("src/main/java/Till.java", """
                public class Till {
                    static Object kept;
                    static void add() { for (int i = 0; i < %d; i++) kept = new int[4]; }
                    static void close() { kept = null; }
                }
                """.formatted(items));
    }

    private static void writeTest(ShopProject shop, String name) throws IOException {
        String method = name.equals("CartTest") ? "add" : "close";
        shop.write("src/test/java/" + name + ".java", """
                public class %s {
                    @org.junit.Test public void %ss() { Till.%s(); }
                }
                """.formatted(name, method, method));
    }
}
