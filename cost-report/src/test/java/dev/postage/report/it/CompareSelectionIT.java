package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.builds.Build;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.console.Progress;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.result.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A narrower run of a real build is a subset of the build's own run. These builds need no agent. */
@Tag("ci")
final class CompareSelectionIT {
    private static final TestSelection ALL_TESTS = TestSelection.ordinary(List.of(), List.of(), Optional.empty());
    private static final TestSelection TILL_TEST_WITHOUT_CLOSES = TestSelection.ordinary(
                    List.of(), List.of("shop.TillTest"), Optional.empty())
            .without(List.of("shop.TillTest#closes"));
    private static final String DEPENDENCY =
            "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>";
    private static final String SUITE = """
            <suite name="shop"><test name="till"><classes>
              <class name="shop.TillTest"><methods><exclude name="empties"/></methods></class>
            </classes></test></suite>""";
    private static final String TESTS = """
            package shop;
            import %s;
            public class %s {
                @Test public void adds() {}
                @Test public void closes() {}
                @Test%s public void empties() {}
            }""";

    /** The modules of one Maven build, each with its own version and configuration of Surefire. */
    enum Selection {
        EXCLUDES_FILE("3.5.4", "<excludesFile>never.txt</excludesFile>", "adds"),
        NEWER_EXCLUDES_FILE("3.6.0", "<excludesFile>never.txt</excludesFile>", "adds"),
        INCLUDES_FILE("3.5.4", "<includesFile>only.txt</includesFile>", "adds"),
        METHODS("2.22.2", "<test>*Test#adds+closes</test>", "adds"),
        REGEX("2.22.2", "<excludes><exclude>%regex[.*Till.*]</exclude></excludes>", ""),
        OLD_SUREFIRE("2.12.4", "", "adds closes empties"),
        NONE("3.5.4", "", "adds empties"),
        TEST_NG_SUITE("3.5.4", "<suiteXmlFiles><file>suite.xml</file></suiteXmlFiles>", "adds closes"),
        TEST_NG_GROUPS("3.5.4", "<excludedGroups>never</excludedGroups>", "adds closes");

        final String version;
        final String settings;
        final String expected;

        Selection(String version, String settings, String expected) {
            this.version = version;
            this.settings = settings;
            this.expected = expected;
        }
    }

    /** @param facts what the build has told Postage */
    private record Run(List<Outcome> outcomes, String facts) {}

    @TempDir
    static Path reactor;

    private static Optional<Run> mavenRun = Optional.empty();

    @ParameterizedTest
    @EnumSource
    void keepsSurefiresOwnSelection(Selection module) throws Exception {
        assertThat(quietMaven().outcomes().stream()
                        .filter(test -> test.module().endsWith(module.name()))
                        .map(Outcome::name)
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .isEqualTo(module.expected);
    }

    @Test
    void aQuietMavenReportsWhatItRuns() throws Exception {
        assertThat(quietMaven().facts())
                .contains("NONE\trunning\tmaven-compiler-plugin:compile\n", "NONE\trunning\tTillTest\n");
    }

    @Test
    void keepsGradlesOwnFilter(@TempDir Path folder) throws Exception {
        ShopProject shop = gradleShop(folder, "test.filter.excludeTestsMatching '*.empties'", "OtherTest");

        Run run = run(shop, TILL_TEST_WITHOUT_CLOSES, build -> {});

        assertThat(run.outcomes()).extracting(Outcome::name).containsExactly("adds");
        assertThat(run.facts()).contains("running\t:compileJava\n", "running\tTillTest\n");
    }

    /** By their names, {@code CartTest} is in the second of two shards, and the other classes are in the first. */
    @Test
    void gradleShardsFollowARenamedClass(@TempDir Path folder) throws Exception {
        Run run = run(
                gradleShop(folder, "", "BasketTest"),
                ALL_TESTS,
                build -> build.limitTo(new Shard(2, 2), Map.of("BasketTest", "CartTest")));

        assertThat(run.outcomes()).extracting(Outcome::className).hasSize(3).containsOnly("shop.BasketTest");
    }

    @Test
    void gradleQuotesTheCompilerAndPassesTheUsersFilterOn(@TempDir Path folder) throws Exception {
        ShopProject shop = GradleShop.in(folder.toRealPath().resolve("checkout"));
        shop.test("app", "test", "OtherTest", "throw new Error();");
        shop.write("tool/src/main/java/Broken.java", "class Broken { Missing field; }");

        BuildResult result = build(shop, ALL_TESTS, _ -> {}, "--tests", "*TillTest");

        assertThat(result.breakdown())
                .hasValue("it has an error at tool/src/main/java/Broken.java:1; see its output in the log");
        assertThat(result.outcomes()).extracting(Outcome::className).containsExactly("app.TillTest");
    }

    private static Run quietMaven() throws Exception {
        if (mavenRun.isEmpty()) {
            ShopProject shop = shopIn(reactor);
            StringBuilder modules = new StringBuilder();
            for (Selection module : Selection.values()) {
                writeModule(shop, module);
                modules.append("<module>").append(module).append("</module>");
            }
            shop.write(
                    "pom.xml",
                    MavenShop.PARENT
                            .replaceFirst("<module>.*</module>", modules.toString())
                            .replaceFirst("(?s)<dependencies>.*</dependencies>", ""));
            shop.write(".mvn/jvm.config", ShopProject.BUILD_JVM);
            mavenRun = Optional.of(run(shop, TILL_TEST_WITHOUT_CLOSES, build -> {}, "-q"));
        }
        return mavenRun.orElseThrow();
    }

    private static void writeModule(ShopProject shop, Selection module) throws IOException {
        boolean testNg = module.name().startsWith("TEST_NG");
        String surefire = MavenShop.surefire(module.version, module.settings);
        String framework = testNg
                ? DEPENDENCY.formatted("org.testng", "testng", "7.10.2")
                : DEPENDENCY.formatted("junit", "junit", "4.13.2");
        shop.write(module + "/pom.xml", MavenShop.MODULE.formatted(module, framework, surefire));
        shop.write(module + "/never.txt", "shop.TillTest#empties");
        shop.write(module + "/only.txt", "shop.*Test#adds+closes");
        shop.write(module + "/suite.xml", SUITE);
        for (String name : List.of("TillTest", "OtherTest")) {
            shop.write(
                    module + "/src/test/java/shop/" + name + ".java",
                    testNg
                            ? TESTS.formatted("org.testng.annotations.Test", name, "(groups = \"never\")")
                            : TESTS.formatted("org.junit.Test", name, ""));
        }
    }

    private static ShopProject gradleShop(Path folder, String settings, String secondClass) throws IOException {
        ShopProject shop = shopIn(folder);
        shop.build(/* maven= */ false, settings);
        for (String name : List.of("TillTest", secondClass)) {
            shop.write("src/test/java/shop/" + name + ".java", TESTS.formatted("org.junit.Test", name, ""));
        }
        return shop;
    }

    private static ShopProject shopIn(Path folder) throws IOException {
        return new ShopProject(folder.toRealPath().resolve("checkout"));
    }

    private static Run run(ShopProject shop, TestSelection tests, Consumer<Build> limits, String... arguments)
            throws Exception {
        BuildResult result = build(shop, tests, limits, arguments);
        assertThat(result.breakdown()).isEmpty();
        return new Run(result.outcomes(), Files.readString(shop.folder().resolveSibling("exchange/facts")));
    }

    private static BuildResult build(ShopProject shop, TestSelection tests, Consumer<Build> limits, String... arguments)
            throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            Build build = new Build(
                    shop.folder().resolve("shop"),
                    shop.folder().getParent(),
                    new Build.Invocation("", List.of(arguments), false),
                    cleanup,
                    new Progress());
            limits.accept(build);
            return build.runAgain(tests, "testing");
        }
    }
}
