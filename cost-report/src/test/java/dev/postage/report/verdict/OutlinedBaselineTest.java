package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.SampleProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline from a repository knows methods of the program and packages of its libraries. */
final class OutlinedBaselineTest {
    private static final MethodKey CLIENT = new MethodKey("com.rabbitmq.client", "*", "");

    @TempDir
    private Path folder;

    @BeforeEach
    void save() throws Exception {
        baselines().write(BaselineFile.of("main", List.of(cost("raw", program(10)))));
    }

    private Baselines baselines() {
        return new Baselines(folder);
    }

    private static SampleProgram program(long handler) {
        return consumer(handler, 1, 16).fingerprint("program.packages", "dev.postage");
    }

    private Judged judged(SampleProgram now) throws Exception {
        return new Judge(Optional.of(baselines().read("main")), List.of()).judge(cost("raw", now), List.of());
    }

    /** As after a checkout. */
    private void forgetDetails() throws Exception {
        Files.delete(folder.resolve(".details/main.txt"));
    }

    @Test
    void summarizedMethodsAreNotReportedAsChanged() throws Exception {
        forgetDetails();
        Judged same = judged(program(10));
        assertThat(same.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(same.changes().orElseThrow().any()).isFalse();
        assertThat(same.changed(10)).isEmpty();
    }

    @Test
    @SuppressWarnings("deprecation") // keeps a released constructor under test
    void aLibraryThatGrowsIsNamedAsPackageAndTheProgramAsMethod() throws Exception {
        forgetDetails();
        SampleProgram more = program(13)
                .method("com.rabbitmq.client.impl.Frame", "more", "()V", counts(0, 0, 0), counts(7, 3, 48))
                .method("dev.postage.fixtures.New", "more", "()V", counts(0, 0, 0), counts(5, 0, 0))
                .method("org.another.library.New", "more", "()V", counts(0, 0, 0), counts(4, 0, 0));
        Judged judged = judged(more);
        assertThat(judged.verdict()).isInstanceOf(Verdict.Breach.class);
        assertThat(judged.changed(10))
                .extracting(
                        growth -> growth.method().className(),
                        growth -> growth.more().instructions())
                .containsExactly(
                        org.assertj.core.api.Assertions.tuple("com.rabbitmq.client", 7_000L),
                        org.assertj.core.api.Assertions.tuple("dev.postage.fixtures.New", 5_000L),
                        org.assertj.core.api.Assertions.tuple("org.another.library.New", 4_000L),
                        org.assertj.core.api.Assertions.tuple("dev.postage.fixtures.raw.RawScenario", 3_000L));
        assertThat(judged.grown())
                .containsExactly(new MethodGrowth(
                        CLIENT,
                        new Counts(12_345_000, 61_000, 2_904_000),
                        new Counts(12_352_000, 64_000, 2_952_000),
                        Optional.empty()));
    }

    @Test
    void localDetailsNameEveryMethod() throws Exception {
        SampleProgram more =
                program(10).method("com.rabbitmq.client.impl.Frame", "more", "()V", counts(0, 0, 0), counts(7, 1, 24));
        assertThat(judged(more).grown())
                .extracting(growth -> growth.method().className())
                .containsExactly("com.rabbitmq.client.impl.Frame");
    }

    @Test
    void ownMethodsStayOutOfTheSumOfALibraryWithTheSameParentPackage() throws Exception {
        baselines().write(BaselineFile.of("main", List.of(cost("raw", commons("org.apache.commons.csv")))));
        forgetDetails();

        assertThat(judged(commons("org.apache.commons.csv")).changed(10)).isEmpty();
        SampleProgram more = commons("org.apache.commons.csv")
                .method("org.apache.commons.csv.Lexer", "trim", "()V", counts(0, 0, 0), counts(7, 1, 24));
        assertThat(judged(more).grown())
                .extracting(growth -> growth.method().name())
                .containsExactly("trim");
    }

    /** Earlier releases took a whole organisation for the program. */
    @Test
    void libraryMethodsThatABaselineListsByNameAreComparedByName() throws Exception {
        baselines().write(BaselineFile.of("main", List.of(cost("raw", commons("org.apache.commons")))));
        forgetDetails();

        Judged same = judged(commons("org.apache.commons.csv"));
        assertThat(same.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(same.changed(10)).isEmpty();
    }

    private static SampleProgram commons(String own) {
        return consumer(10, 1, 16)
                .fingerprint("program.packages", own)
                .method("org.apache.commons.csv.Lexer", "next", "()V", counts(0, 0, 0), counts(30, 0, 0))
                .method("org.apache.commons.io.Reader", "read", "()V", counts(0, 0, 0), counts(20, 0, 0));
    }

    @Test
    void renumberedLambdasAndAnonymousClassesChangeNeitherTheFileNorTheReport() throws Exception {
        baselines().write(BaselineFile.of("main", List.of(cost("raw", numbered(1, 2)))));
        String saved = Files.readString(folder.resolve("main.txt"));

        assertThat(judged(numbered(2, 1)).changed(10)).isEmpty();
        baselines().write(BaselineFile.of("main", List.of(cost("raw", numbered(2, 1)))));
        assertThat(folder.resolve("main.txt")).hasContent(saved);
        assertThat(saved).contains("Tariff lambda$fee$N ()V 7 0 0", "Tariff$N run ()V 30 0 0");
    }

    @Test
    void numberedNamesInAnOlderFileShowNoGrowth() throws Exception {
        baselines().write(BaselineFile.of("main", List.of(cost("raw", numbered(1, 2)))));
        forgetDetails();
        Path file = folder.resolve("main.txt");
        Files.writeString(file, Files.readString(file).replace("$N", "$1"));

        assertThat(judged(numbered(2, 1)).changed(10)).isEmpty();
    }

    private static SampleProgram numbered(int first, int second) {
        return program(10)
                .method("dev.postage.Tariff", "lambda$fee$" + first, "()V", counts(0, 0, 0), counts(7, 0, 0))
                .method("dev.postage.Tariff$" + first, "run", "()V", counts(0, 0, 0), counts(10, 0, 0))
                .method("dev.postage.Tariff$" + second, "run", "()V", counts(0, 0, 0), counts(20, 0, 0));
    }

    /** Such as from an earlier commit. */
    @Test
    void detailsOfAnotherFileAreNotUsed() throws Exception {
        String details = Files.readString(folder.resolve(".details/main.txt"));
        baselines().write(BaselineFile.of("main", List.of(cost("raw", program(20)))));
        Files.writeString(folder.resolve(".details/main.txt"), details);
        assertThat(judged(program(20)).changes().orElseThrow().any()).isFalse();
    }
}
