package dev.postage.report.check.junit;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TestCheckTest {
    private static final String NAME = "shop.TillTest#adds";
    private static final Work USUAL = new Work(100, 10_000, 40);

    @TempDir
    private Path folder;

    private int ownJvms;
    private String cacheFolder = "cache";
    private String libraries = "json-1.jar";
    private TestInputs inputs = new TestInputs("original", "");
    private TestMode mode = TestMode.CHECK;

    /** The instructions of the program's own code, and the instructions and objects of a library, per message. */
    private record Work(long own, long library, long objects) {}

    @Test
    void aTestThatRepeatsItsBaselineNeedsNoJvmOfItsOwn() throws Exception {
        check(USUAL, USUAL);
        assertThat(ownJvms).isEqualTo(1);

        assertThat(check(USUAL, USUAL).document().exitCode()).isZero();
        assertThat(ownJvms).isZero();
    }

    @ParameterizedTest
    @CsvSource({"edited, ''", "original, cache=off"})
    void neitherTheBaselineNorTheCacheVouchesForOtherInputs(String files, String settings) throws Exception {
        Work similar = new Work(100, 10_050, 41);
        check(similar, USUAL);
        inputs = new TestInputs(files, settings);

        for (Work shared : List.of(USUAL, similar)) {
            assertThat(check(shared, new Work(100, 10_000, 500)).document().exitCode())
                    .isEqualTo(3);
        }
    }

    @Test
    void aHarmlessEditIsConfirmedOnceAndOnlyRenewingStoresIt() throws Exception {
        check(USUAL, USUAL);
        String saved = Files.readString(folder.resolve("till.txt"));
        inputs = new TestInputs("edited", "");

        check(USUAL, USUAL);
        assertThat(ownJvms).isEqualTo(1);
        check(USUAL, USUAL);
        assertThat(ownJvms).isZero();
        assertThat(folder.resolve("till.txt")).hasContent(saved);

        mode = TestMode.SAVE_BASELINE;
        check(USUAL, USUAL);
        assertThat(folder.resolve("till.txt")).hasContent(saved.replace("original", "edited"));
    }

    @Test
    void aBaselineThatDoesNotKnowTheInputsNeverVouches() throws Exception {
        check(USUAL, USUAL);
        Path file = folder.resolve("till.txt");
        Files.writeString(file, Files.readString(file).replace("  condition program.testInputs original\n", ""));

        assertThat(check(USUAL, USUAL).document().exitCode()).isZero();
        assertThat(ownJvms).isEqualTo(1);
    }

    @Test
    void aBaselineNeverComesFromTheSharedJvm() throws Exception {
        check(new Work(100, 10_050, 41), USUAL);

        Recorded saved = new Baselines(folder).read("till").scenarios().get(NAME);
        assertThat(saved.agreesWith(cost(USUAL))).isTrue();
    }

    @Test
    void aBreachOnlyInTheSharedJvmDoesNotFailTheTest() throws Exception {
        check(USUAL, USUAL);

        assertThat(check(new Work(100, 20_000, 200), USUAL).document().exitCode())
                .isZero();
    }

    @Test
    void workThatAnotherTestHasDoneDoesNotHideARegression() throws Exception {
        Work cached = new Work(60, 10_000, 40);
        check(cached, USUAL);

        assertThat(check(cached, new Work(100, 10_000, 41)).document().outcome())
                .isNotEqualTo(ExitCode.WITHIN_LIMITS);
    }

    @Test
    void aLibrarysCacheDoesNotHideARegression() throws Exception {
        Work cached = new Work(100, 9_000, 40);
        check(cached, USUAL);

        assertThat(check(cached, new Work(100, 10_000, 41)).document().outcome())
                .isNotEqualTo(ExitCode.WITHIN_LIMITS);
    }

    @Test
    void aSmallDifferenceIsConfirmedOnceAndThenReportedWithTheNumbersOfTheOwnJvm() throws Exception {
        check(USUAL, USUAL);
        TestCheck.CheckedTest confirmed = check(new Work(100, 10_050, 41), USUAL);
        assertThat(ownJvms).isEqualTo(1);

        TestCheck.CheckedTest later = check(new Work(100, 10_070, 41), USUAL);

        assertThat(ownJvms).isZero();
        assertThat(later.outcome()).isEmpty();
        assertThat(ReportDocument.of(later.document()).json())
                .isEqualTo(ReportDocument.of(confirmed.document()).json());
    }

    @Test
    void anEmptyCacheNeedsNoJvmOfItsOwnIfTheBaselineKnowsTheSharedTotals() throws Exception {
        Work shared = new Work(100, 10_300, 42);
        check(shared, USUAL);
        cacheFolder = "empty";

        TestCheck.CheckedTest result = check(shared, USUAL);

        assertThat(ownJvms).isZero();
        assertThat(result.document().exitCode()).isZero();
        assertThat(result.outcome().orElseThrow().alone().orElseThrow().steady().blocks())
                .isEqualTo(cost(USUAL).figures().steady().blocks());
        check(USUAL, USUAL);
        assertThat(ownJvms).as("as the first test of the JVM").isZero();
    }

    @Test
    void theSharedTotalsAreOnlySavedIfTheyDifferAndAreKeptWhileTheyMatch() throws Exception {
        check(USUAL, USUAL);
        assertThat(folder.resolve("till.txt")).content().doesNotContain("testShared");
        mode = TestMode.SAVE_BASELINE;

        check(new Work(100, 10_300, 42), USUAL);
        String saved = Files.readString(folder.resolve("till.txt"));
        check(new Work(100, 10_310, 42), USUAL);

        assertThat(saved).contains("  condition program.testShared 10400000 42000 1600000\n");
        assertThat(folder.resolve("till.txt")).hasContent(saved);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 10090, 40, instructions<=+5%, 0",
        "100,  9910, 40, instructions<=+5%, 0",
        "100, 10110, 40, instructions<=+5%, 1",
        "101, 10000, 40, instructions<=+5%, 1",
        "100, 10000, 39, instructions<=+5%, 1",
        "100,  9999, 40, instructions<=+0%, 1"
    })
    void noiseInASharedJvmMustBeSmallAndFitIntoTheLimitsInBothDirections(
            long own, long library, long objects, String limit, int jvms) throws Exception {
        check(USUAL, USUAL, limit);

        TestCheck.CheckedTest result = check(new Work(own, library, objects), USUAL, limit);

        assertThat(((Judged) result.outcome().orElseThrow().result()).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(ownJvms).isEqualTo(jvms);
    }

    @Test
    void anyChangeThatCouldBreakALimitIsConfirmedAgain() throws Exception {
        Work shared = new Work(100, 10_050, 41);
        check(USUAL, USUAL);
        check(shared, USUAL);
        for (Work other : List.of(new Work(101, 10_050, 41), new Work(100, 10_050, 42), new Work(100, 10_200, 41))) {
            check(other, USUAL);
            assertThat(ownJvms).as(other.toString()).isEqualTo(1);
        }
        check(shared, USUAL);
        assertThat(ownJvms).isZero();

        libraries = "json-2.jar";
        check(shared, USUAL);
        assertThat(ownJvms).isEqualTo(1);
    }

    @Test
    void aLimitWithoutRoomLeavesNoTolerance() throws Exception {
        check(new Work(100, 10_050, 40), USUAL, "instructions<=+0%");

        check(new Work(100, 10_051, 40), USUAL, "instructions<=+0%");

        assertThat(ownJvms).isEqualTo(1);
    }

    @Test
    void aTighterLimitIsCheckedInAJvmOfItsOwn() throws Exception {
        Work shared = new Work(100, 10_050, 39);
        check(shared, USUAL, "objects<=40");

        assertThat(check(shared, USUAL, "objects<=39").document().exitCode()).isNotZero();
    }

    @Test
    void aDamagedCacheEntryIsIgnored() throws Exception {
        Work shared = new Work(100, 10_050, 41);
        check(USUAL, USUAL);
        check(shared, USUAL);
        try (Stream<Path> files = Files.list(folder.resolve("cache/results"))) {
            Files.writeString(files.findFirst().orElseThrow(), "damaged");
        }

        assertThat(check(shared, USUAL).document().exitCode()).isZero();
        assertThat(ownJvms).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cold.instructions<=100000000", "run.objects<=40000000", "retained.bytes<=0"})
    void limitsThatASharedJvmCannotCheckUseASeparateJvm(String limit) throws Exception {
        check(USUAL, USUAL);

        check(USUAL, USUAL, limit);

        assertThat(ownJvms).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROVE", "COMPARE", "SAVE_BASELINE"})
    void strictModesAlwaysUseASeparateJvm(TestMode strict) throws Exception {
        check(USUAL, USUAL);
        mode = strict;

        check(USUAL, USUAL);

        assertThat(ownJvms).isEqualTo(1);
    }

    private TestCheck.CheckedTest check(Work shared, Work alone, String... limits) throws Exception {
        List<Limit> parsed = new ArrayList<>();
        for (String limit : limits) {
            parsed.add(Limit.parse(limit, new Origin.CommandLine(limit)));
        }
        AnnotatedTest test = new AnnotatedTest(NAME, "", NAME, "till", parsed, List.of());
        BaselinePolicy policy = new BaselinePolicy(test, mode, new TestBaselines(new Baselines(folder)), false);
        ResultCache cache = new ResultCache(
                Map.of("POSTAGE_CACHE", folder.resolve(cacheFolder).toString()));
        ownJvms = 0;
        return new TestCheck(policy, new GivenCosts(cost(shared), cost(alone)), cache).run(List.of());
    }

    private static Cost cost(Work work) throws RunException {
        return Samples.cost(
                NAME,
                new SampleProgram()
                        .method("shop.Till", "add", "()V", counts(10, 0, 0), counts(work.own(), 0, 0))
                        .method(
                                "org.json.Parser",
                                "parse",
                                "()V",
                                counts(10, 0, 0),
                                counts(work.library(), work.objects(), 1_600))
                        .fingerprint(Fingerprint.PACKAGES, "shop")
                        .fingerprint(Fingerprint.INSIDE, NAME));
    }

    private final class GivenCosts implements TestCheck.Meter {
        private final Cost shared;
        private final Cost alone;

        GivenCosts(Cost shared, Cost alone) {
            this.shared = shared;
            this.alone = alone;
        }

        @Override
        public Optional<Cost> inSharedJvm(List<String> settings) {
            return Optional.of(shared);
        }

        @Override
        public ScenarioResult measure(List<String> settings, Function<Cost, Judged> judge, boolean confirm) {
            ownJvms++;
            return judge.apply(alone);
        }

        @Override
        public Optional<TestInputs> inputs() {
            return Optional.of(inputs);
        }

        @Override
        public String setup() {
            return libraries;
        }
    }
}
