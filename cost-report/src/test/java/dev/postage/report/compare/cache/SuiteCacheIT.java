package dev.postage.report.compare.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.tests.TestCodeUse;
import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.compare.builds.BuildLog;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.TestReports;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.GitShell;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.ReportedTest;
import dev.postage.report.compare.suites.SavedMethodCosts;
import dev.postage.report.compare.suites.SavedOutcomes;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.suites.TestOutcomes;
import dev.postage.report.compare.suites.TestStatuses;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the cached counts of a commit are reused. */
@Tag("ci")
final class SuiteCacheIT {
    private static final ReportedTest SKIPPED = new ReportedTest("", "StoreTest", "stores");
    private static final SavedSuites SAVED = new SavedSuites(
            Map.of("", storedBaseline()),
            Map.of(),
            new SavedOutcomes(List.of(), List.of(), List.of(), List.of(SKIPPED), List.of()),
            new SavedSuites.Classes(
                    new BuiltCode(Map.of()),
                    new TestCodeUse(
                            Map.of("TillTest", Set.of("adds")),
                            Map.of("TillTest", Set.of("lists"), "DeskTest", Set.of("<init>")),
                            Map.of(),
                            Set.of("0a1b2c3dTillTest#adds")),
                    List.of("select ?")),
            new SavedMethodCosts(List.of(), Map.of(), Map.of()),
            List.of("A note."));

    private static final String ADD_SUBMODULE =
            "git clone -q . lib && git submodule add -q ./lib && git commit -qm Lib";

    private final Cleanup cleanup = new Cleanup();
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path folder;

    private Path project;
    private WorkingCopy repository;
    private List<Jar> libraries;

    @BeforeEach
    void cacheACommit() throws Exception {
        project = Files.createDirectory(folder.resolve("till"));
        Files.writeString(project.resolve("Till.java"), """
                getenv("TILL_SIZE"); getenv("TILL_TOKEN"); getenv("GITHUB_SHA"); print("term", "${session}");
                @ConfigurationProperties("shop") @ConfigMapping(prefix = "my-cart") @Value("${tax.top-rate:19}")
                getenv("COUNTRY_CODE"); getenv("SORT_KEY"); getenv("BUILD_MODE"); getenv().get("mode"); getenv("VAT_" + land);
                @Value("${discount}") @ConfigProperty(name = "greeting")
                @ConfigurationProperties("job") @Value("${runner.pool-size}") getenv("POSTAGE_RATE");
                """);
        Files.writeString(project.resolve("application.yml"), "stock:\n  term: 1\nbuild:\n  id: 1\n");
        sh("git init -q && echo .env > .gitignore && git add . && git commit -qm Start");
        open(project);
        libraries = List.of(
                new Jar(new Library("", "tax", ""), "1-SNAPSHOT", Files.writeString(folder.resolve("tax.jar"), "one")));
        variables.putAll(Map.of("HOME", folder.toString(), "TILL_TOKEN", "first-secret"));
        cache().add(new Commit("HEAD", repository.commit("HEAD")), "", Map.of("", libraries), passing(Set.of()), SAVED);
    }

    @AfterEach
    void cleanUp() {
        cleanup.close();
    }

    @ParameterizedTest
    @CsvSource({
        "TillTest, adds[2], true",
        "TillTest, isNew, true",
        "NewTest, adds, true",
        "TillTest, lists(int)[1], false",
        "DeskTest, inherited, false"
    })
    void neverTakesASubsetOfTheTestsForTheWhole(String className, String test, boolean reused) throws Exception {
        assertThat(find(Set.of(new ReportedTest("", className, test))).isPresent())
                .isEqualTo(reused);
    }

    @Test
    void findsTheSameFilesInAnotherCommitAndJob() throws Exception {
        variables.putAll(Map.of(
                "GITHUB_SHA",
                "1",
                "TERM",
                "xterm",
                "SESSION_ID",
                "2",
                "BUILD_ID",
                "3",
                "SHOPPING",
                "4",
                "TILL_TOKEN",
                "second-secret"));
        assertThat(find(Set.of())).contains(SAVED);
    }

    @Test
    void missesAfterAnEdit() throws Exception {
        Files.writeString(project.resolve("Till.java"), ";", StandardOpenOption.APPEND);
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfASnapshotWasRebuilt() throws Exception {
        Files.writeString(folder.resolve("tax.jar"), "two");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfAVariableThatTheProjectReadsOrBindsHasChanged() throws Exception {
        for (String name : List.of(
                "TILL_SIZE",
                "SHOP_PAGE_SIZE",
                "MYCART_SIZE",
                "_TEST_MY_CART_SIZE",
                "TAX_TOPRATE",
                "TAX_TOP_RATE",
                "DISCOUNT",
                "GREETING",
                "STOCK_TERM")) {
            variables.put(name, "9");
            assertThat(find(Set.of())).as(name).isEmpty();
            variables.remove(name);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "COUNTRY_CODE, DE, US, false",
        "SORT_KEY, customer, description, false",
        "SHOP_PASSWORD_ENCODER, bcrypt, argon2, false",
        "SHOP_CHECK_TOKEN, enabled, disabled, false",
        "BUILD_MODE, quick, full, false",
        "JOB_BATCH_SIZE, 10, 100, false",
        "JOB_QUEUE_NAME, orders, returns, false",
        "JOB_NAME, PR-1, PR-2, true",
        "RUNNER_POOL_SIZE, 1, 8, false",
        "POSTAGE_RATE, flat, zoned, false",
        "mode, quick, full, false",
        "VAT_DE, 7, 19, false",
        "SHOP_PASSWORD, hunter2, hunter3, true",
        "SHOP_AUTH, 4f1c09be77aa0d3e5b62, 9d20c4e1f0ab35c8e7d1, true"
    })
    void ignoresOnlyTheValuesOfCredentials(String name, String before, String now, boolean reused) throws Exception {
        variables.put(name, before);
        cacheTheWorkingTree();
        variables.put(name, now);

        assertThat(find(Set.of()).isPresent()).isEqualTo(reused);
    }

    @Test
    void missesIfAVariableThatALibraryBindsHasChanged() throws Exception {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve("tax.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/spring-configuration-metadata.json"));
            jar.write("{\"properties\": [{\"name\": \"logging.level\"}]}".getBytes(StandardCharsets.UTF_8));
        }
        cacheTheWorkingTree();
        variables.put("LOGGING_LEVEL_ROOT", "debug");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void missesIfAnIncludedFileHasChanged() throws Exception {
        sh("echo one > .env");
        repository.include(List.of(".env"));
        cacheTheWorkingTree();
        sh("echo two > .env");
        assertThat(find(Set.of())).isEmpty();
    }

    @Test
    void findsAProjectWithAnEditedSubmoduleLater() throws Exception {
        sh(ADD_SUBMODULE + " && echo edit > lib/Till.java");
        open(project);
        cacheTheWorkingTree();
        // Git's dates have whole seconds
        sh("sleep 1");
        open(project);
        assertThat(find(Set.of())).contains(SAVED);
    }

    @Test
    void findsAProjectWithAnUnclonedSubmoduleInAnotherFolder() throws Exception {
        sh(ADD_SUBMODULE + " && git clone -q . ../first && git clone -q . ../second");
        open(folder.resolve("first"));
        repository.checkOut(snapshot(), folder.resolve("first checkout"));
        cacheTheWorkingTree();
        open(folder.resolve("second"));
        repository.checkOut(snapshot(), folder.resolve("second checkout"));
        assertThat(find(Set.of())).contains(SAVED);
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
        Files.writeString(entry, Files.readString(entry).replace("CartTest", "CardTest"));
        assertThat(find(Set.of())).isEmpty();
    }

    private void open(Path directory) throws Exception {
        repository = new WorkingCopy(directory, Files.createTempDirectory(folder, "scratch"), cleanup);
    }

    private void sh(String script) throws Exception {
        GitShell.run(project, script);
    }

    private String snapshot() throws Exception {
        return repository.snapshot(List.of(), warning -> {});
    }

    private void cacheTheWorkingTree() throws Exception {
        cache().add(new Commit("now", snapshot()), "", Map.of("", libraries), passing(Set.of()), SAVED);
        assertThat(find(Set.of())).contains(SAVED);
    }

    private Optional<SavedSuites> find(Set<ReportedTest> passed) throws Exception {
        return cache().find(new Commit("main", snapshot()), "", Map.of("", libraries), passing(passed));
    }

    private static SavedSuite storedBaseline() {
        try {
            return SuiteBaseline.parse(Files.readString(Path.of("src/test/resources/suite/version-7.tests")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SuiteCache cache() {
        return new SuiteCache(repository, variables, message -> {});
    }

    private static CountedSuites passing(Set<ReportedTest> tests) {
        return new CountedSuites(
                Map.of(),
                new TestStatuses(new TestOutcomes(tests, Set.of(), Set.of(), Map.of()), Map.of(), false),
                Map.of(),
                Map.of(),
                new BuildResult(
                        List.of(),
                        List.of(),
                        new TestReports(List.of(), Map.of()),
                        Map.of(),
                        new Adjustments(Map.of(), List.of()),
                        new BuildLog("", new Secrets(Path.of("")))));
    }
}
