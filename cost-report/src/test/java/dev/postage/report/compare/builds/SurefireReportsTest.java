package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SurefireReportsTest {
    private static final String FAILURE = """
    <testsuite><testcase classname="TillTest" name="adds">
      <failure message="%1$s"/><system-out><![CDATA[%1$s]]></system-out>
    </testcase></testsuite>""";

    @TempDir
    private Path module;

    @Test
    void tellsARetryFromAPassAndLeavesNoReportForTheNextRun() throws IOException {
        write("""
    <testsuite>
      <testcase classname="The till" name="adds()[1]"/>
      <testcase classname="The till" name="adds()[2]"><flakyError/></testcase>
    </testsuite>""", StandardCharsets.UTF_8);

        assertThat(take(true)).extracting(Outcome::status).containsExactly(Status.PASSED, Status.RETRIED);
        assertThat(take(true)).isEmpty();
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(strings = {"\uFFFF", "\uFFFE", "\0", "\033", "&#0;", "&#27;", "&#55296;", "&#65535;"})
    void readsAFailureWithACharacterThatXmlForbids(String odd) throws IOException {
        write(FAILURE.formatted("end" + odd + "&#10;of input"), StandardCharsets.UTF_8);

        assertThat(take(true))
                .containsExactly(new Outcome(module, "TillTest", "adds", Status.FAILED, "end?\nof input"));
    }

    @Test
    void theReasonOfAFailureSkipsTheLineBreakThatBeginsItsMessage() throws IOException {
        write("""
    <testsuite><testcase classname="TillTest" name="adds">
      <failure type="AssertionError" message="&#10;expected: 3&#10; but was: 4"/>
    </testcase></testsuite>""", StandardCharsets.UTF_8);

        assertThat(take(true).get(0).firstLine()).isEqualTo("AssertionError: expected: 3");
    }

    @Test
    void readsOutputInAnotherEncoding() throws IOException {
        write(FAILURE.formatted("café"), StandardCharsets.ISO_8859_1);

        assertThat(take(true)).extracting(Outcome::status).containsExactly(Status.FAILED);
    }

    @Test
    void readsAVeryLongMessage() throws IOException {
        write(FAILURE.formatted("&lt;a/&gt;".repeat(60_000)), StandardCharsets.UTF_8);

        assertThat(take(true).get(0).message()).hasSize(240_000);
    }

    @Test
    void aDamagedReportIsAnErrorUnlessItsModuleHasFailedAnyway() throws IOException {
        write("<testsuite>\n<testcase", StandardCharsets.UTF_8);
        assertThatThrownBy(() -> take(true)).hasMessageStartingWith("TEST-TillTest.xml is not valid XML at line 2.");

        write("<testsuite>\n<testcase", StandardCharsets.UTF_8);
        assertThat(take(false)).isEmpty();
    }

    private void write(String text, Charset encoding) throws IOException {
        Files.writeString(
                Files.createDirectories(module.resolve("reports")).resolve("TEST-TillTest.xml"), text, encoding);
    }

    private List<Outcome> take(boolean finished) throws IOException {
        return SurefireReports.take(module, module.resolve("reports"), finished);
    }
}
