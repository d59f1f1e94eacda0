package dev.postage.report.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.releases.FileTree;
import dev.postage.report.cli.releases.Jar;
import dev.postage.report.cli.releases.Library;
import dev.postage.report.cli.releases.WorkingCopy;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.launch.Cleanup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the cached counts of a commit are reused. */
final class SuiteCacheIT {
    private static final ReportedTest SKIPPED = new ReportedTest("", "TillTest", "stores");
    private static final SavedSuites SAVED =
            new SavedSuites(Map.of("", "costs"), List.of(), List.of(), List.of(), List.of(SKIPPED), Map.of());

    private final Cleanup cleanup = new Cleanup();
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path folder;

    private WorkingCopy repository;
    private List<Jar> libraries;

    @BeforeEach
    void cacheACommit() throws Exception {
        Files.writeString(
                folder.resolve("Till.java"), "getenv(\"TILL_SIZE\"); getenv(\"TILL_TOKEN\"); getenv(\"GITHUB_SHA\")");
        String script =
                "git init -q && git add . && git -c user.name=Ann -c user.email=ann@acme.example commit -qm Start";
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        repository = new WorkingCopy(folder, folder, cleanup);
        libraries = List.of(
                new Jar(new Library("", "tax", ""), "1-SNAPSHOT", Files.writeString(folder.resolve("tax.jar"), "one")));
        variables.putAll(Map.of("HOME", folder.toString(), "TILL_TOKEN", "first-secret"));
        cache().add(new Commit("HEAD", repository.commit("HEAD")), libraries, passing(Set.of()), SAVED);
    }

    @AfterEach
    void cleanUp() {
        cleanup.close();
    }

    @Test
    void findsTheSameFilesInAnotherCommitAndJob() throws Exception {
        variables.putAll(Map.of("GITHUB_SHA", "1", "TERM", "xterm", "TILL_TOKEN", "second-secret"));
        assertThat(find(Set.of())).contains(SAVED);
    }

    @Test
    void missesAfterAnEdit() throws Exception {
        Files.writeString(folder.resolve("Till.java"), ";", StandardOpenOption.APPEND);
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfASnapshotWasRebuilt() throws Exception {
        Files.writeString(folder.resolve("tax.jar"), "two");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfAVariableThatTheProjectReadsHasChanged() throws Exception {
        variables.put("TILL_SIZE", "9");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfMavenHasOtherSettings() throws Exception {
        Files.writeString(folder.resolve(".mavenrc"), "MAVEN_ARGS=-Pslow");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfASkippedTestNowPasses() throws Exception {
        assertThat(find(Set.of(SKIPPED))).isEmpty();
    }

    @Test
    void missesIfTheEntryIsDamaged() throws Exception {
        Path entry = FileTree.files(folder.resolve(".cache"), "*.result").get(0);
        Files.writeString(entry, Files.readString(entry).replace("costs", "casts"));
        assertThat(find(Set.of())).isEmpty();
    }

    private Optional<SavedSuites> find(Set<ReportedTest> passed) throws Exception {
        return cache().find(new Commit("main", repository.snapshot()), libraries, passing(passed));
    }

    private SuiteCache cache() {
        return new SuiteCache(repository, variables, message -> {});
    }

    private static CountedSuites passing(Set<ReportedTest> tests) {
        return new CountedSuites(
                Map.of(),
                new TestOutcomes(tests, Set.of(), Map.of()),
                List.of(),
                List.of(),
                ProjectCode.ofBuild(List.of()));
    }
}
