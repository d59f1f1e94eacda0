package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.report.cost.Metric;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares changes of servers that only the tests of their client depend on. */
@Tag("ci")
final class CompareSupportModuleIT {
    private static final String GUARDED = """
            package guarded;
            public class Till {
                static Object kept;
                public static void add() { add(true); }
                static void add(boolean open) { for (int i = 0; open && i < %d; i++) kept = new int[4]; }
            }
            """;

    private static final String ON_SERVER = """
            <dependency>
              <groupId>com.acme</groupId><artifactId>%s</artifactId><version>1</version><scope>test</scope>
            </dependency>
            """;

    @TempDir
    private Path folder;

    /** Of the servers' own tests, one runs no main code, one misses the changed line, and one checks the change. */
    @Test
    void mavenFailsGrowthThatTheModulesOwnTestsDoNotRunEvenWithACachedBase() throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "idle", "guarded", "tested", "client");
        StringBuilder servers = new StringBuilder();
        for (String server : List.of("idle", "guarded", "tested")) {
            servers.append(ON_SERVER.formatted(server));
            shop.till(server, 100_000);
            shop.test("client", "test", server + "Test", server + ".Till.add();");
        }
        shop.write("client/pom.xml", MavenShop.MODULE.formatted("client", servers, ""));
        shop.test("idle", "test", "TillTest", "");
        shop.test("guarded", "test", "TillTest", "Till.add(false);");
        shop.write("guarded/src/main/java/guarded/Till.java", GUARDED.formatted(1_000));
        shop.commit();
        shop.compareIn("").ends(0);
        shop.write("guarded/src/main/java/guarded/Till.java", GUARDED.formatted(10_000));
        shop.till("idle", 200_000);
        shop.till("tested", 99_000);

        ComparisonResult found = ComparisonResult.of(shop, "", 3);

        assertThat(found.run().err()).contains("reusing the counts of main");
        assertThat(found.sentences())
                .contains(
                        "100,000 -> 200,000",
                        "guarded.Till.add",
                        "Only tests depend on guarded and idle, but",
                        "move it to a test-jar",
                        "3 changed methods: 3 checked");
        assertThat(found.brokenBy("client.idleTest.adds")).isNotEmpty();
        assertThat(found.brokenBy("client.guardedTest.adds")).isNotEmpty();
    }

    @Test
    void gradleChecksAChangedModuleWithoutTestsAndLeavesOutAnUnchangedOne() throws Exception {
        ShopProject shop = GradleShop.withProjects(folder, "server", "peer", "client");
        shop.write("client/build.gradle", "dependencies { testImplementation project(':server'), project(':peer') }");
        shop.till("server", 2_000);
        shop.till("peer", ShopProject.MANY);
        shop.test("client", "test", "OrderTest", "Till.add(); server.Till.add(); peer.Till.add();");
        shop.commit();
        // a small gain needs no further run
        shop.till("server", 1_990);

        ComparisonResult found = ComparisonResult.of(shop, "", 0, "--require-checked");

        assertThat(found.sentences()).contains("Only tests depend on server, but");
        assertThat(found.report().suites().getFirst().limits())
                .filteredOn(check -> check.measure().id() == Metric.BLOCKS)
                .extracting(
                        check -> check.baseline().orElseThrow().difference(),
                        check -> check.actual().difference())
                .containsOnly(tuple(2_010L, 2_000L));
    }
}
