package dev.postage.report.compare;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.GitShell;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.cost.code.classes.CompiledClass;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.sample.Sources;
import dev.postage.report.verdict.LimitException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which names {@code --hot} accepts in a project with the classes {@code Decoder} and {@code Invoice}. */
final class HotMarksTest {
    private static final String DECODER = "class Decoder { void decode() {} }";
    private static final Cleanup CLEANUP = new Cleanup();

    private static WorkingCopy repository;
    private static List<CompiledClass> built;

    @BeforeAll
    static void buildOnlyTheDecoder(@TempDir Path project, @TempDir Path scratch) throws Exception {
        Files.writeString(project.resolve("Decoder.java"), DECODER);
        Files.writeString(project.resolve("Invoice.kt"), "fun total() = 0");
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
        assertThatThrownBy(() -> marks("Decoder#decod", "billing"))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining("Did you mean 'Decoder#decode'?");
    }

    @Test
    void aClassThatWasNotBuiltIsOnlyAcceptedIfAModuleWasSkipped() {
        assertThatCode(() -> marks("InvoiceKt#total", "billing")).doesNotThrowAnyException();
        assertThatThrownBy(() -> marks("InvoiceKt#total")).isInstanceOf(LimitException.class);
    }

    @Test
    void aClassWithoutASourceFileIsRefused() {
        assertThatThrownBy(() -> marks("Receipt#total", "billing"))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining("--hot 'Receipt#total' matches no method");
    }

    private static HotMarks marks(String name, String... skippedModules) throws Exception {
        // only the classes and the skipped modules matter here
        BuildResult build =
                new BuildResult(List.of(), List.of(skippedModules), List.of(), Map.of(), Map.of(), null, null);
        CountedSuites suites = new CountedSuites(Map.of(), null, Map.of(), false, Map.of("", built), Map.of(), build);
        return new HotMarks(repository, new Commit("now", repository.commit("HEAD")), suites, List.of(name));
    }
}
