package dev.postage.report.it;

import static dev.postage.report.it.MavenShop.MODULE;
import static dev.postage.report.it.MavenShop.dependency;
import static dev.postage.report.it.MavenShop.execution;
import static dev.postage.report.it.MavenShop.plugin;
import static dev.postage.report.it.MavenShop.plugins;
import static dev.postage.report.it.MavenShop.surefire;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import dev.postage.report.verdict.Unchecked;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One passing comparison of a Maven project, each of whose modules runs its tests in an unusual way. */
@Tag("ci")
final class CompareSurefireIT {
    private static final Map<String, String> FUZZED = Map.of(
            "fuzzed/pom.xml",
            MODULE.formatted(
                    "fuzzed",
                    dependency("org.junit.jupiter:junit-jupiter:5.9.3")
                            + dependency("com.code-intelligence:jazzer-junit:0.30.0"),
                    ""),
            "fuzzed/src/main/java/fuzzed/Till.java",
            """
            package fuzzed;
            class Till { static void add(String item) { java.util.regex.Pattern.compile(item[[|.toString()]]); } }
            """,
            "fuzzed/src/test/java/fuzzed/TillTest.java",
            """
            package fuzzed;
            class TillTest { @org.junit.jupiter.api.Test void adds() { for (int i = 0; i < 100; i++) Till.add("tea"); } }
            """);
    private static final String FUZZ_TEST = """
            package fuzzed;
            class AFuzzTest { @com.code_intelligence.jazzer.junit.FuzzTest void adds(byte[] data) { Till.add("tea"); } }
            """;

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        ShopProject shop = MavenShop.withModules(folder, "old", "unforked", "twice", "upgraded", "fuzzed", "slow");
        String onJava11 = "<jvm>" + ShopProject.java11() + "/bin/java</jvm><argLine>-XX:+UseConcMarkSweepGC</argLine>";
        plugins(shop, "old", surefire("3.5.4", onJava11));
        shop.test("old", "test", "TillTest", "String.class.getDeclaredField(\"value\").setAccessible(true);");
        plugins(shop, "unforked", surefire("2.12.4", "<forkMode>never</forkMode>"));
        plugins(shop, "twice", plugin("maven-surefire-plugin", "3.5.4", execution("test")));
        plugins(shop, "upgraded", surefire("3.5.4", "<jvm>" + TestedJava.home(21) + "/bin/java</jvm>"));
        plugins(shop, "slow", MavenShop.failsafe());
        shop.sh("rm slow/src/test/java/slow/TillTest.java");
        shop.test("slow", "test", "TillIT", "Till.add();");
        new TwoCommits(FUZZED).commitAndEdit(shop);
        shop.write("fuzzed/src/test/java/fuzzed/AFuzzTest.java", FUZZ_TEST);
        plugins(shop, "upgraded", "");
        shop.till("upgraded", ShopProject.FEW + 1);
        shop.till("slow", ShopProject.MANY);

        found = ComparisonResult.of(shop, ".", 0);
    }

    @Test
    void countsTestsThatRunOnAnOldJdkInMavensJvmOrTwice() {
        assertThat(found.checkedTests()).contains("old.TillTest.adds", "unforked.TillTest.adds", "twice.TillTest.adds");
        assertThat(found.sentences())
                .contains("Tests for Java 11 ran on Java " + Runtime.version().feature(), "6 tests")
                .doesNotContain("NOT CHECKED");
        assertThat(found.run().out()).doesNotContain("several JVMs");
    }

    @Test
    void runsTheBaseOnTheNewerJdkOfTheChange() {
        assertThat(found.checkedTests()).contains("upgraded.TillTest.adds");
        assertThat(found.sentences()).contains("Both ran on Java 25", "86 -> 94");
    }

    @Test
    void aNewFuzzTestLeavesTheCountsOfOtherTestsAlone() {
        assertThat(found.sentences()).contains("1,107 -> 1,110 ");
        assertThat(found.checkedTests()).contains("fuzzed.TillTest.adds");
        assertThat(found.uncheckedTests()).containsExactly(Map.entry("fuzzed.AFuzzTest.adds", Unchecked.NEW));
    }

    @Test
    void saysHowToRunFailsafe() {
        assertThat(found.sentences()).contains("no test that ran calls it", "end the command with: -- verify");
    }
}
