package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MavenToolTest {
    @ParameterizedTest
    @CsvSource({
        "4.1.0, pom, '', true",
        "4.0.0, pom, '', false",
        "4.1.0, jar, '', false",
        "4.1.0, pom, <subprojects><subproject>core</subproject></subprojects>, false",
        "4.0.0, pom, <modules><module>app/other.xml</module></modules>, true",
        "4.0.0, pom, <modules><module>${chosen}</module></modules>, true"
    })
    void startsInAParentThatMayHaveTheModule(
            String model, String packaging, String list, boolean expected, @TempDir Path root) throws Exception {
        Files.writeString(
                root.resolve("pom.xml"),
                "<project><modelVersion>%s</modelVersion><packaging>%s</packaging>%s</project>"
                        .formatted(model, packaging, list));

        assertThat(MavenTool.mayHaveModule(root, root.resolve("app"))).isEqualTo(expected);
    }

    @Test
    void readsRetriesAndSelectsAClassAgainThatIsReportedUnderADisplayName(@TempDir Path reports) throws Exception {
        Files.writeString(reports.resolve("TEST-shop.TillTest.xml"), """
                <testsuite>
                  <testcase classname="The till" name="adds()[1]"/>
                  <testcase classname="The till" name="adds()[2]"><flakyError/></testcase>
                </testsuite>""");
        Facts facts = new Facts(List.of(new Fact(reports, "reports", List.of(reports.toString()))));

        try (Cleanup cleanup = new Cleanup()) {
            assertThat(MavenTool.in(reports, reports, cleanup).outcomes(facts))
                    .extracting(BuildResult.Outcome::status)
                    .containsExactly(BuildResult.Status.PASSED, BuildResult.Status.RETRIED);
        }
        assertThat(Files.readAllLines(reports.resolve("classes"))).contains("shop.TillTest");
    }
}
