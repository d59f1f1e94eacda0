package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.sample.SampleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceViewTest {
    @TempDir
    private Path folder;

    private Path source;

    @BeforeEach
    void save() throws Exception {
        source = folder.resolve(SampleSource.FILE.path());
        Files.createDirectories(source.getParent());
        Files.writeString(source, SampleSource.TEXT.replace("\n", "\r\n"));
        Files.writeString(
                folder.resolve("result.json"),
                ReportDocument.of(SampleSource.report(true)).json());
    }

    private String page(Map<String, String> environment, String command) throws IOException {
        assertThat(new TestConsole(folder, environment).execute((command + " result.json -o page.html").split(" ")))
                .isEqualTo(3);
        return Files.readString(folder.resolve("page.html"));
    }

    @Test
    void showsOnlyTheMethodAsTextWithItsCostGrowthAndAdvice() throws IOException {
        assertThat(page(Map.of(), "report"))
                .containsSubsequence(
                        "int fee(",
                        "&lt;script&gt;{{style}}",
                        ">9,000</td>",
                        "airmail",
                        ">2,400<",
                        ">+2,400<",
                        "broke a limit",
                        "Keep a Pattern.",
                        ">}<")
                .doesNotContain("<script", "hunter2", "unused");
    }

    @Test
    void saysWhyTheSourceIsMissing() throws IOException {
        Files.writeString(source, SampleSource.TEXT.replace("A-Z", "a-z"));
        assertThat(page(Map.of(), "report"))
                .contains("Tariff.java has changed since")
                .doesNotContain("airmail");

        Files.delete(source);
        assertThat(page(Map.of(), "report")).contains("Tariff.java was not found", "Keep a Pattern.");
    }

    @Test
    void quotesOnlyFilesThatGitTracks() throws Exception {
        git(folder, "init");
        assertThat(page(Map.of(), "report"))
                .contains("among the files that Git tracks", "Keep a Pattern.")
                .doesNotContain("airmail");

        git(folder, "add", source.toString());
        assertThat(page(Map.of("CI", "true"), "report")).contains("airmail");

        Files.createSymbolicLink(source, Files.move(source, folder.resolve("private.txt")));
        assertThat(page(Map.of(), "report")).doesNotContain("airmail");
    }

    @Test
    void doesNotQuoteARepositoryInsideItsOwn() throws Exception {
        git(folder, "init");
        git(source.getParent(), "init");
        git(source.getParent(), "add", ".");

        assertThat(page(Map.of(), "report")).doesNotContain("airmail");
    }

    @Test
    void aBuildServerQuotesNothingWithoutARepository() throws IOException {
        assertThat(page(Map.of("CI", "true"), "report")).doesNotContain("airmail");
    }

    private static void git(Path directory, String... words) throws Exception {
        ProcessBuilder git = new ProcessBuilder("git").directory(directory.toFile());
        git.command().addAll(List.of(words));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        assertThat(git.start().waitFor()).isZero();
    }

    @Test
    void theOptionOrTheVariableLeavesOutOnlyTheText() throws IOException {
        for (String command : List.of("report", "merge")) {
            assertThat(page(Map.of(), command)).contains("airmail");
            assertThat(page(Map.of(), command + " --no-source"))
                    .contains("Tariff.java:8", "Keep a Pattern.")
                    .doesNotContain("airmail")
                    .isEqualTo(page(Map.of("POSTAGE_SOURCE", "off"), command));
        }
    }

    @Test
    void theJsonHasNoTextAndIsReadWhole() throws Exception {
        String json = ReportDocument.of(SampleSource.report(true)).json();

        assertThat(ReportDocument.of(ReportDocument.read(json).result()).json())
                .isEqualTo(json)
                .contains(SampleSource.FILE.digest())
                .doesNotContain("airmail");
    }
}
