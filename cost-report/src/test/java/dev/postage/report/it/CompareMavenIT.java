package dev.postage.report.it;

import static dev.postage.report.it.ShopProject.FEW;
import static dev.postage.report.it.ShopProject.MANY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.TestedJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code compare} on a Maven project in which {@code app} uses {@code core}, and {@code tool} stands alone. */
@Tag("ci")
final class CompareMavenIT {
    private static final String PARENT = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version><packaging>pom</packaging>
              <modules><module>core</module><module>app</module><module>tool</module></modules>
              <properties><maven.compiler.source>11</maven.compiler.source><maven.compiler.target>11</maven.compiler.target></properties>
              <dependencies><dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version></dependency></dependencies>
              <build><plugins><plugin>
                <artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
                <configuration><testFailureIgnore>false</testFailureIgnore></configuration>
              </plugin></plugins></build>
            </project>
            """;
    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId>
              <dependencies>%s</dependencies>
              <build><plugins>%s</plugins></build>
            </project>
            """;
    private static final String CORE =
            "<dependency><groupId>com.acme</groupId><artifactId>core</artifactId><version>1</version></dependency>";

    private ShopProject shop;
    private Path builds;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = new ShopProject(folder);
        builds = Files.createDirectory(folder.resolve("builds"));
        shop.write("pom.xml", PARENT);
        shop.write(".mvn/jvm.config", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:gc:file=" + builds + "/%p");
        for (String module : List.of("core", "app", "tool")) {
            plugins(module, "");
            shop.till(module, FEW);
        }
        shop.test("app", "test", "TillTest", "Till.add(); core.Till.add();");
        shop.test("tool", "test", "TillTest", "Till.add();");
    }

    @Test
    void asksTheBuildForItsFolders() throws Exception {
        shop.write("pom.xml", PARENT.replace("<build>", "<build><outputDirectory>compiled/code</outputDirectory>"));
        shop.write("tool/src/main/java/Kit.java", "class Kit { int size() { return 1; } }");
        shop.commit();
        shop.write("tool/src/main/java/Kit.java", "class Kit { int size() { return 2; } }");

        assertThat(shop.compareIn(".").ends(0).out()).contains("Kit.size");
    }

    @Test
    void buildsEachSideOnceAndOnlyAsFarAsTheReachedTestsNeed() throws Exception {
        plugins(
                "core",
                plugin(
                        "maven-jar-plugin",
                        "3.4.2",
                        "<configuration><archive><manifestFile>missing</manifestFile></archive></configuration>"));
        shop.write("tool/src/main/java/Broken.java", "does not compile");
        shop.commit();
        shop.till("core", FEW - 1);

        assertThat(shop.compareIn(".").ends(0).out().lines()).hasSizeLessThan(10);
        assertThat(shop.detailsIn(".")).contains("Skipped the modules that the change cannot reach: tool.");
        assertThat(builds.toFile().list()).hasSize(2);

        shop.till("core", FEW);
        shop.till("app", FEW - 1);
        shop.compareWithCachedBase(".").ends(0);

        assertThat(shop.detailsIn(".")).contains("cannot reach: core; tool.").doesNotContain("NOT CHECKED");
        // one more build, and two for the same comparison without a cache
        assertThat(builds.toFile().list()).hasSize(2 + 1 + 2);
    }

    @Test
    void reusesCountsThatOnlyLackAModuleWithoutTests() throws Exception {
        shop.commit();
        shop.till("app", FEW - 1);
        shop.compareIn(".").ends(0);

        shop.till("core", FEW - 1);
        assertThat(shop.compareIn(".").ends(0).err()).contains("reusing the counts of main");
    }

    @Test
    void buildsAndPackagesTheSiblingsThatAModuleNeeds() throws Exception {
        plugins("core", plugin("maven-jar-plugin", "3.4.2", ""));
        plugins("app", plugin("maven-dependency-plugin", "3.8.1", execution("copy-dependencies")));
        shop.commit();
        shop.till("core", MANY);
        shop.till("tool", MANY);

        assertThat(shop.compareIn("app/src").ends(3).out()).contains("Till.add(Till.java:4)", "1 fail");
    }

    @Test
    void countsFailsafeOnRequest() throws Exception {
        plugins("core", plugin("maven-failsafe-plugin", "3.5.4", execution("integration-test</goal><goal>verify")));
        shop.test("core", "test", "TillIT", "Till.add();");
        shop.test("core", "test", "OtherTest", "");
        shop.commit();
        shop.till("core", MANY);

        assertThat(shop.compareIn("core").ends(0).out()).contains("NOT CHECKED", "end the command with: -- verify");
        assertThat(shop.compareIn("core", "--", "clean", "verify").ends(3).out())
                .contains("TillIT.adds", "Till.add(Till.java:4)");
    }

    @Test
    void aNewFuzzTestLeavesTheCountsOfOtherTestsAlone() throws Exception {
        String libraries = """
                <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.9.3</version></dependency>
                <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.24.0</version></dependency>
                """;
        String till =
                "package tool; class Till { static void add(String item) { java.util.regex.Pattern.compile(%s); } }";
        shop.write("tool/pom.xml", MODULE.formatted("tool", libraries, ""));
        shop.write("tool/src/main/java/tool/Till.java", till.formatted("item"));
        shop.write("tool/src/test/java/tool/TillTest.java", """
                package tool;
                class TillTest { @org.junit.jupiter.api.Test void adds() { for (int i = 0; i < 100; i++) Till.add("tea"); } }
                """);
        shop.commit();
        shop.write("tool/src/main/java/tool/Till.java", till.formatted("item.toString()"));
        shop.write("tool/src/test/java/tool/AFuzzTest.java", """
                package tool;
                class AFuzzTest { @com.code_intelligence.jazzer.junit.FuzzTest void adds(byte[] data) { Till.add("tea"); } }
                """);

        assertThat(shop.compareIn("tool").ends(0).out())
                .containsPattern("1,100 -> 1,10[0-9] ")
                .contains("1 pass, 1 new");
    }

    @Test
    void movesTestsToAJvmThatCanCountThem() throws Exception {
        plugins(
                "app",
                surefire(
                        "3.5.4",
                        "<jvm>" + ShopProject.java11() + "/bin/java</jvm><argLine>-XX:+UseConcMarkSweepGC</argLine>"));
        shop.test("app", "test", "TillTest", "String.class.getDeclaredField(\"value\").setAccessible(true);");
        plugins("tool", surefire("2.12.4", "<forkMode>never</forkMode>"));
        shop.commit();

        shop.compareIn(".").ends(0);
        assertThat(shop.detailsIn("."))
                .contains("Tests for Java 11 ran on Java " + Runtime.version().feature(), "2 tests")
                .doesNotContain("NOT CHECKED");
    }

    @Test
    void runsBothSidesOnTheNewerOfTheirJdks() throws Exception {
        String onJava25 = surefire("3.5.4", "<jvm>" + TestedJava.home(25) + "/bin/java</jvm>");
        plugins("tool", onJava25);
        shop.commit();
        plugins("tool", "");
        plugins("app", onJava25);
        shop.till("tool", MANY);
        assertThat(shop.compareIn(".").ends(3).out()).contains("Both ran on Java 25", "1 pass, 1 fail");
    }

    @Test
    void failsALongerSearchThatOnlyAnIntrinsicPaysFor() throws Exception {
        String till = """
                package tool;
                class Till {
                    static final String TEXT = ";" + "a".repeat(200_000) + "!";
                    static void add() { for (int i = 0; i < 100; i++) TEXT.indexOf(';'); }
                }
                """;
        shop.write("tool/src/main/java/tool/Till.java", till);
        shop.commit();
        shop.write("tool/src/main/java/tool/Till.java", till.replace("';'", "'!'"));

        assertThat(shop.compareIn(".").ends(3).out())
                .contains("Till.add", "bytes processed")
                .doesNotContain("not been tested");
    }

    @Test
    void followsARenamedModule() throws Exception {
        shop.test("tool", "test", "BrokenTest", "throw new Error();");
        shop.commit();
        shop.till("tool", MANY);
        Files.move(shop.folder().resolve("shop/tool"), shop.folder().resolve("shop/kit"));
        shop.write("pom.xml", PARENT.replace("tool", "kit"));
        assertThat(shop.compareIn(".").ends(3).out())
                .contains("tool.Till.add(Till.java:4)")
                .doesNotContain("any more");
    }

    @Test
    void addsUpTheExecutionsOfAModuleWithoutAWarning() throws Exception {
        plugins("tool", plugin("maven-surefire-plugin", "3.5.4", execution("test")));
        shop.commit();
        assertThat(shop.compareIn("tool").ends(0).out()).contains("1 pass").doesNotContain("several JVMs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.22.2", "3.5.4"})
    void givesOtherModulesTheirVerdictIfOneCrashesWithTheAgent(String version) throws Exception {
        plugins("core", surefire(version, ""));
        shop.test("core", "test", "TillTest", "if (COUNTED) Runtime.getRuntime().halt(7);");
        shop.commit();
        shop.till("core", MANY);

        String out = shop.compareIn(".").ends(3).out();

        assertThat(out)
                .contains(
                        "Till.add(Till.java:4)",
                        "NOT CHECKED: the module core of the working tree has tests that finish only without the agent");
        assertThat(ShopProject.logNamedIn(out)).contains("Process Exit Code: 7");
    }

    @Test
    void doesNotPassAChangeThatOnlyACrashedModuleRuns() throws Exception {
        shop.test("tool", "test", "TillTest", "if (COUNTED) System.exit(0);");
        shop.commit();
        shop.till("app", FEW - 1);
        shop.till("tool", MANY);

        assertThat(shop.compareIn(".").ends(4).out())
                .contains("1 module not checked; 2 changed methods: 1 checked, 1 not checked");
    }

    @Test
    void explainsATestThatNeedsJacoco() throws Exception {
        plugins(
                "tool",
                plugin("jacoco-maven-plugin", "0.8.8", "<groupId>org.jacoco</groupId>" + execution("prepare-agent")));
        shop.test("tool", "test", "ReflectingTest", "Integer.class.getDeclaredField(\"value\").setAccessible(true);");
        shop.test("tool", "test", "CoverageTest", "Class.forName(\"org.jacoco.agent.rt.RT\");");
        shop.commit();

        assertThat(shop.compareIn("tool").ends(0).out())
                .contains(
                        "CoverageTest.adds failed with java.lang.ClassNotFoundException",
                        "without JaCoCo",
                        "The log is")
                .doesNotContain("ReflectingTest");
    }

    @Test
    void quotesTheCompilerAndKeepsSecretsOutOfTheLog() throws Exception {
        shop.commit();
        shop.write("tool/src/main/java/Broken.java", "class Broken { Missing field; }");

        String err = shop.compareIn("tool", "--", "-X", "-Ddb.password=hunter2-secret")
                .ends(1)
                .err();

        assertThat(err)
                .contains("the working tree does not build: tool/src/main/java/Broken.java:[1,16] cannot find symbol");
        assertThat(ShopProject.logNamedIn(err))
                .contains("COMPILATION ERROR", "db.password")
                .doesNotContain("hunter2");
    }

    @Test
    void hidesTheSecretsOfIncludedFiles() throws Exception {
        shop.write(".gitignore", ".env");
        shop.write(
                "tool/.env",
                "COLOUR=turquoise\nAPI_TOKEN=hunter2-one\npassword: 'two hunter2'\nDB=pg://ann:hunter2@db");
        shop.test(
                "tool",
                "test",
                "LoginTest",
                "throw new Error(\"\" + java.nio.file.Files.readAllLines(java.nio.file.Path.of(\".env\")));");
        shop.commit();
        String out = shop.compareIn("tool", "--include", ".env").ends(0).out();
        assertThat(List.of(out, ShopProject.logNamedIn(shop.detailsIn("tool"))))
                .allSatisfy(text -> assertThat(text).contains("turquoise").doesNotContain("hunter2"));
    }

    @Test
    void acceptsNoSecondRegressionThatOnlyMakesOtherCodeDoMore() throws Exception {
        String code = """
                package tool;
                class Memo {
                    static int kept;
                    static int get() { if (kept == 0) kept = sum(); return kept; }
                    static int sum() { int sum = 0; for (int i = 0; i < 500; i++) sum += i; return sum; }
                }
                class Stock {
                    static final java.util.Collection<Integer> ALL = new java.util.HashSet<>();
                    static { for (int i = 0; i < 100; i++) ALL.add(i); }
                    static boolean has() { return ALL.contains(99); }
                }
                class Label { static int width() { return "red".length(); } }
                """;
        shop.write("tool/src/main/java/tool/Memo.java", code);
        shop.test(
                "tool",
                "test",
                "TillTest",
                "for (int i = 0; i < 99; i++) { Till.add(); Memo.get(); Stock.has(); Label.width(); }");
        shop.commit();
        shop.commitOnBranch("Postage-Accept: tool.Till#add +99000%");
        shop.till("tool", 1_000);
        shop.write(
                "tool/src/main/java/tool/Memo.java",
                code.replace("if (kept == 0)", "")
                        .replace("HashSet", "ArrayList")
                        .replace("red", "blue"));
        assertThat(shop.compareIn("tool").ends(3).out())
                .contains("Postage-Accept: tool.Memo#get, tool.Stock#<clinit> +")
                .containsPattern(
                        "\ntool\\.(Memo|Stock)\\S+ has changed, and 1 test.*\n  Also adding work: .*(Memo|Stock)")
                .doesNotContain("tool.Label#");
    }

    @Test
    void acceptsNoLibraryUpgradeAlongWithAMethod() throws Exception {
        useLibrary(1, "text.isEmpty()");
        shop.test("tool", "test", "TillTest", "for (int i = 0; i < 99; i++) { Till.add(); sku.Sku.valid(\"ab\"); }");
        shop.commit();
        shop.commitOnBranch("Postage-Accept: tool.Till#add +99000%");
        shop.till("tool", 100);
        useLibrary(2, "text.matches(\"a+b\")");
        assertThat(shop.compareIn("tool").ends(3).out()).contains("Postage-Accept: sku-2.jar");
    }

    @Test
    void measuresScenariosBesideTestsAndOnlyInTheFirstShard() throws Exception {
        plugins("tool", plugin("maven-jar-plugin", "3.4.2", ""));
        shop.write(
                "tool/src/main/java/Main.java",
                "public class Main { public static void main(String[] a) { for (int i = Integer.parseInt(a[0]); i > 0; i--) tool.Till.add(); } }");
        shop.write(
                "tool/postage.yaml",
                "schema: 2\nmessages: 12\nscenarios:\n  - {name: checkout, main: Main, arguments: ['{n}'], delivery: 'tool.Till#add'}\n");
        shop.commit();
        shop.till("tool", MANY);

        assertThat(shop.compareIn("tool").ends(3).out()).contains("checkout", "TillTest.adds");
        assertThat(shop.compareIn("tool", "--shard", "1/2").ends(3).out()).contains("checkout");
        assertThat(shop.compareIn("tool", "--shard", "2/2").ends(0).out()).doesNotContain("checkout");
    }

    private void useLibrary(int version, String check) throws Exception {
        shop.write(
                "../Sku.java",
                "package sku; public class Sku { public static boolean valid(String text) { return " + check + "; } }");
        shop.sh("cd .. && javac --release 11 -d . Sku.java && jar cf sku-" + version + ".jar sku");
        String dependency =
                "<dependency><groupId>sku</groupId><artifactId>sku</artifactId><version>%d</version><scope>system</scope><systemPath>%s/sku-%1$d.jar</systemPath></dependency>"
                        .formatted(version, shop.folder());
        shop.write("tool/pom.xml", MODULE.formatted("tool", dependency, ""));
    }

    private void plugins(String module, String plugins) throws IOException {
        shop.write(module + "/pom.xml", MODULE.formatted(module, module.equals("app") ? CORE : "", plugins));
    }

    private static String surefire(String version, String configuration) {
        return plugin("maven-surefire-plugin", version, "<configuration>" + configuration + "</configuration>");
    }

    private static String plugin(String name, String version, String content) {
        return "<plugin><artifactId>" + name + "</artifactId><version>" + version + "</version>" + content
                + "</plugin>";
    }

    private static String execution(String goal) {
        return "<executions><execution><goals><goal>" + goal + "</goal></goals></execution></executions>";
    }
}
