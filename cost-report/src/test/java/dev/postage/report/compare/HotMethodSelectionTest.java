package dev.postage.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.TestReports;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.GitShell;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.sample.Sources;
import dev.postage.report.verdict.LimitException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which names {@code --hot} accepts and which marks get a warning, if only the class {@code Decoder} was built. */
final class HotMethodSelectionTest {
    private static final String DECODER = "class Decoder { void decode() {} }";
    private static final Cleanup CLEANUP = new Cleanup();

    private static WorkingCopy repository;
    private static List<CompiledClass> built;

    @BeforeAll
    static void buildOnlyTheDecoder(@TempDir Path project, @TempDir Path scratch) throws Exception {
        Files.writeString(project.resolve("Decoder.java"), DECODER);
        Files.writeString(project.resolve("Invoice.kt"), "// Postage: hot\nfun total() = 0 // postage:ignore");
        Files.writeString(project.resolve("Till.java"), "class Till {\r\n// postage-hot\r\n}", StandardCharsets.UTF_16);
        Files.writeString(project.resolve("README.md"), "// postage:hot");
        GitShell.run(project, "git init -q && git add . && git commit -qm a");
        repository = new WorkingCopy(project, scratch, CLEANUP);
        built = Sources.classFiles(scratch, "Decoder", DECODER).stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList();
    }

    @AfterAll
    static void close() {
        CLEANUP.close();
    }

    @Test
    void aMisspeltMethodIsRefusedEvenIfAModuleWasSkipped() {
        assertThatThrownBy(() -> hotMethods("Decoder#decod", "billing"))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining("Did you mean 'Decoder#decode'?");
    }

    @Test
    void aClassThatWasNotBuiltIsOnlyAcceptedIfAModuleWasSkipped() {
        assertThatCode(() -> hotMethods("InvoiceKt#total", "billing")).doesNotThrowAnyException();
        assertThatThrownBy(() -> hotMethods("InvoiceKt#total")).isInstanceOf(LimitException.class);
    }

    @Test
    void aClassWithoutASourceFileIsRefused() {
        assertThatThrownBy(() -> hotMethods("Receipt#total", "billing"))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining("--hot 'Receipt#total' matches no method");
    }

    @Test
    void hotMarksGetAWarningIfNoTestsAreCompared() throws Exception {
        assertThat(HotMethodSelection.noteWithoutTests(repository, new Commit("now", repository.commit("HEAD"))))
                .get()
                .asString()
                .contains("The mark at Invoice.kt:1 has no effect", "Add --tests", "The mark at Till.java:2 has")
                .doesNotContain("Invoice.kt:2", "README");
    }

    private static HotMethodSelection hotMethods(String name, String... skippedModules) throws Exception {
        // only the classes and the skipped modules matter here
        BuildResult build = new BuildResult(
                List.of(), List.of(skippedModules), new TestReports(List.of(), Map.of()), Map.of(), null, null);
        CountedSuites suites = new CountedSuites(Map.of(), null, Map.of("", built), Map.of(), build);
        return new HotMethodSelection(repository, new Commit("now", repository.commit("HEAD")), suites, List.of(name));
    }
}
