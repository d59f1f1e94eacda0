package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.session.Progress;
import dev.postage.report.compare.builds.Build;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.launch.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A narrower run of a real build is a subset of the build's own run. These builds need no agent. */
@Tag("ci")
final class CompareSelectionIT {
    private ShopProject shop;
    private Path folder;

    @BeforeEach
    void writeProject(@TempDir Path scratch) throws IOException {
        folder = scratch.toRealPath();
        shop = new ShopProject(folder.resolve("checkout"));
        writeTests("org.junit.Test", "");
        shop.write("never.txt", "shop.TillTest#empties");
        shop.write("only.txt", "shop.*Test#adds+closes");
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.4, <excludesFile>never.txt</excludesFile>, adds",
        "3.6.0, <excludesFile>never.txt</excludesFile>, adds",
        "3.5.4, <includesFile>only.txt</includesFile>, adds",
        "2.22.2, <test>*Test#adds+closes</test>, adds",
        "2.22.2, <excludes><exclude>%regex[.*Till.*]</exclude></excludes>, ''",
        "2.12.4, '', adds closes empties"
    })
    void keepsSurefiresOwnSelection(String version, String settings, String expected) throws Exception {
        shop.build(/* maven= */ true, settings);
        editPom("3.5.4", version);

        assertThat(narrowRun()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"<suiteXmlFiles><file>suite.xml</file></suiteXmlFiles>", "<excludedGroups>never</excludedGroups>"
            })
    void keepsTheSuiteFileAndTheGroupsOfTestNg(String settings) throws Exception {
        shop.build(/* maven= */ true, settings);
        editPom(
                "junit</groupId><artifactId>junit</artifactId><version>4.13.2",
                "org.testng</groupId><artifactId>testng</artifactId><version>7.10.2");
        writeTests("org.testng.annotations.Test", "(groups = \"never\")");
        shop.write("suite.xml", """
    <suite name="shop"><test name="till"><classes>
      <class name="shop.TillTest"><methods><exclude name="empties"/></methods></class>
    </classes></test></suite>""");

        assertThat(narrowRun()).isEqualTo("adds closes");
    }

    @Test
    void keepsGradlesOwnFilter() throws Exception {
        shop.build(/* maven= */ false, "test.filter.excludeTestsMatching '*.empties'");

        assertThat(narrowRun()).isEqualTo("adds");
        assertThat(facts()).contains("running\t:compileJava\n", "running\tTillTest\n");
    }

    @Test
    void aQuietMavenReportsWhatItRuns() throws Exception {
        shop.build(/* maven= */ true, "");

        assertThat(narrowRun("-q")).isEqualTo("adds empties");
        assertThat(facts()).contains("running\tmaven-compiler-plugin:compile\n", "running\tTillTest\n");
    }

    private void writeTests(String annotation, String ofLastTest) throws IOException {
        for (String name : List.of("TillTest", "OtherTest")) {
            shop.write("src/test/java/shop/" + name + ".java", """
    package shop;
    import %s;
    public class %s {
        @Test public void adds() {}
        @Test public void closes() {}
        @Test%s public void empties() {}
    }""".formatted(annotation, name, ofLastTest));
        }
    }

    private void editPom(String text, String replacement) throws IOException {
        shop.write(
                "pom.xml",
                Files.readString(folder.resolve("checkout/shop/pom.xml")).replace(text, replacement));
    }

    private String facts() throws IOException {
        return Files.readString(folder.resolve("exchange/facts"));
    }

    /** The tests that run if Postage asks for {@code TillTest} without {@code closes}. */
    private String narrowRun(String... arguments) throws Exception {
        try (Cleanup cleanup = new Cleanup()) {
            BuildResult result = new Build(
                            folder.resolve("checkout/shop"), "", List.of(arguments), false, cleanup, new Progress())
                    .runAgain(
                            TestSelection.ordinary(List.of(), List.of("shop.TillTest"), Optional.empty())
                                    .without(List.of("shop.TillTest#closes")),
                            "testing");
            assertThat(result.breakdown()).isEmpty();
            return result.outcomes().stream()
                    .map(BuildResult.Outcome::name)
                    .sorted()
                    .collect(Collectors.joining(" "));
        }
    }
}
