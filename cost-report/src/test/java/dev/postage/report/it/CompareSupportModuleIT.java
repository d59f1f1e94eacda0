package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares changes of a server that only the tests of its client depend on. */
@Tag("ci")
final class CompareSupportModuleIT {
    private static final String NOTE = "Only tests depend on server";

    private static final String SERVER = "server/src/main/java/server/Till.java";

    private static final String GUARDED = """
            package server;
            public class Till {
                static Object kept;
                public static void add() { add(true); }
                static void add(boolean open) { for (int i = 0; open && i < %d; i++) kept = new int[4]; }
            }
            """;

    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId><dependencies>%s</dependencies>
            </project>
            """;

    private static final String ON_SERVER = """
            <dependency>
              <groupId>com.acme</groupId><artifactId>server</artifactId><version>1</version><scope>test</scope>
            </dependency>
            """;

    @TempDir
    private Path folder;

    @Test
    void mavenFailsGrowthThatTheModulesOwnTestsDoNotRunEvenWithACachedBase() throws Exception {
        ShopProject shop = maven("");
        shop.compareIn("").ends(0);
        shop.till("server", 200_000);

        CommandLineRun run = shop.compareIn("");

        assertThat(run.err()).contains("reusing the counts of main");
        assertThat(sentences(run.ends(3))).contains("100,000 -> 200,000", NOTE, "move it to a test-jar");
    }

    @Test
    void failsGrowthInLinesThatTheModulesOwnTestsDoNotReach() throws Exception {
        ShopProject shop = maven("Till.add(false);");
        shop.write(SERVER, GUARDED.formatted(1_000));
        shop.commit();
        shop.write(SERVER, GUARDED.formatted(10_000));

        assertThat(sentences(shop.compareIn("").ends(3))).contains("server.Till.add", NOTE);
    }

    @Test
    void aChangedModuleHidesNoGrowthOfTheMainCode() throws Exception {
        ShopProject shop = maven("");
        shop.till("server", 99_000);
        shop.till("client", 1_000);

        assertThat(sentences(shop.compareIn("").ends(3)))
                .contains("100 -> 1,000")
                .doesNotContain(NOTE);
    }

    @Test
    void aModuleStaysScaffoldingIfItsOwnTestsCheckTheChange() throws Exception {
        ShopProject shop = maven("Till.add();");
        shop.till("server", 99_000);

        shop.compareIn("", "--require-checked", "--json", "../r.json").ends(0);

        assertThat(Files.readString(folder.resolve("r.json"))).doesNotContain(NOTE);
    }

    @Test
    void gradleChecksAModuleWithoutTests() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ false, "");
        shop.write("settings.gradle", "include 'server', 'client'");
        shop.sh("mkdir server client && cp build.gradle server && mv build.gradle client"
                + " && echo \"dependencies { testImplementation project(':server') }\" >>client/build.gradle");
        commitCode(shop);
        // a gain needs no further run
        shop.till("server", 50_000);

        shop.compareIn("", "--require-checked", "--json", "../r.json").ends(0);

        assertThat(Files.readString(folder.resolve("r.json"))).contains(NOTE);
    }

    private ShopProject maven(String serverTest) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.addToPom(
                "</project>",
                "<packaging>pom</packaging><modules><module>server</module><module>client</module></modules>");
        shop.write("server/pom.xml", MODULE.formatted("server", ""));
        shop.write("client/pom.xml", MODULE.formatted("client", ON_SERVER));
        shop.test("server", "test", "TillTest", serverTest);
        commitCode(shop);
        return shop;
    }

    private static void commitCode(ShopProject shop) throws Exception {
        shop.till("server", 100_000);
        shop.till("client", 100);
        shop.test("client", "test", "OrderTest", "Till.add(); server.Till.add();");
        shop.commit();
    }

    private static String sentences(CommandLineRun run) {
        return run.out().replaceAll("\\s+", " ");
    }
}
