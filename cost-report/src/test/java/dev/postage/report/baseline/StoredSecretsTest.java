package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.sample.SampleSuite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files in which an earlier release stored the secrets {@code madeup1} and {@code madeup2}. */
final class StoredSecretsTest {
    private static final Path RESOURCES = Path.of("src", "test", "resources");

    @Test
    void savingRemovesThemFromEntriesThatWereNotMeasured(@TempDir Path folder) throws Exception {
        Path file = Files.copy(RESOURCES.resolve("baselines/with-secrets.txt"), folder.resolve("main.txt"));
        assertThat(file).content().contains("-Dcolour=madeup1", "#madeup1");
        Baselines baselines = new Baselines(folder);
        BaselineFile stored = baselines.read("main");

        baselines.write(stored);

        assertThat(file)
                .content()
                .doesNotContain("madeup")
                .contains("input.environment CACHE=true SHOP=***", "input.standard ***", "1 select ? from orders ...");
        assertThat(baselines.read("main")).isEqualTo(stored);
    }

    @Test
    void savingAnUnchangedSuiteDropsTheArgumentsOfItsStatements(@TempDir Path folder) throws Exception {
        SuiteCost suite = new SampleSuite()
                .row("A.logsIn", 1, 1_000)
                .statement("A.logsIn", "exec login ...", 1)
                .read(folder);
        SuiteBaseline baseline = new SuiteBaseline(new Baselines(folder), "main");
        baseline.save(suite, Renewal.complete(false));
        Path file = folder.resolve("main.tests");
        String saved = Files.readString(file);
        assertThat(saved).contains("exec login ...");
        Files.writeString(file, saved.replace("exec login ...", "exec login ann, madeup1"));

        baseline.save(suite, Renewal.complete(false));

        assertThat(file).hasContent(saved);
    }

    @Test
    void aReportLosesThemWhenItIsRead() throws Exception {
        String json = Files.readString(RESOURCES.resolve("report/with-secrets.json"));
        assertThat(json).contains("madeup1", "madeup2");
        ReportDocument read = ReportDocument.read(json);

        assertThat(List.of(read.json(), ReportDocument.of(read.result()).json()))
                .allSatisfy(
                        written -> assertThat(written).contains("-Dcolour=***").doesNotContain("madeup"));
    }
}
