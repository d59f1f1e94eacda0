package dev.postage.report.check.junit;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioOnPlatform;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides for a test with {@code @MessageCost} which baseline entry is its own, whether it is compared with that entry,
 * and when the entry is saved.
 *
 * <p>The entry of a renamed test can only be recognised by what the test runs. So such a test is measured as a new one,
 * and compared with its old entry afterwards.
 *
 * @param test what is to be checked
 * @param mode what the build asks for
 * @param baselines the project's baselines
 * @param onBuildServer whether a missing entry is an error, because nobody would commit a saved one
 */
public record BaselinePolicy(AnnotatedTest test, TestMode mode, TestBaselines baselines, boolean onBuildServer) {
    /** Measures the test. */
    @FunctionalInterface
    public interface Meter {
        /**
         * Measures the test and has it judged.
         *
         * @param settings JVM options for assertions and locale
         * @param judge gives the verdict, which also decides whether numbers that vary get more JVMs
         * @param confirm whether the cost is to be saved, so that a second JVM has to confirm it and its source lines are needed
         * @throws LaunchException if nothing can be measured; a test that fails is a result
         */
        ScenarioResult measure(List<String> settings, Function<Cost, Judged> judge, boolean confirm)
                throws LaunchException, InterruptedException;

        /** What can affect the test's cost; empty if that is unknown. */
        default Optional<TestInputs> inputs() {
            return Optional.empty();
        }
    }

    /**
     * Measures the test, judges it and updates its baseline.
     *
     * @param obsolete the names of the entries whose test no longer exists
     * @throws IOException if a baseline cannot be read or written
     */
    public TestOutcome check(Meter meter, List<String> obsolete)
            throws LaunchException, IOException, InterruptedException {
        Optional<TestEntry> own = entry();
        ScenarioResult result = meter.measure(settings(own), cost -> judge(cost, own), saves(own));
        if (own.isPresent() || !(result instanceof Judged asNew)) {
            return outcome(result, own, meter);
        }
        Optional<TestEntry> old = new RenamedTestFinder(
                        test.name(), test.labels(), test.body(), Recorded.of(asNew.cost()))
                .among(baselines.entries(obsolete));
        Judged compared = old.isPresent() ? judge(asNew.cost(), old) : asNew;
        // the meter finds source lines only if it saves, or sees the breach itself
        boolean lacksLines = !saves(own)
                && !Culprits.mayExplain(asNew)
                && (Culprits.mayExplain(compared) || ScenarioOnPlatform.needsLines(compared));
        if (lacksLines || !settings(old).equals(settings(own))) {
            return outcome(meter.measure(settings(old), cost -> judge(cost, old), saves(own)), old, meter);
        }
        return outcome(compared, old, meter);
    }

    /**
     * The baseline entry with the test's name.
     *
     * @throws IOException if the baseline cannot be read
     */
    Optional<TestEntry> entry() throws IOException {
        return baselines.entry(test.baseline(), test.name());
    }

    /**
     * Whether the test may run in a shared JVM, which measures neither cold starts nor retained memory, and proves
     * nothing.
     */
    boolean mayShareJvm() {
        return mode != TestMode.PROVE
                && mode != TestMode.COMPARE
                && test.limits().stream()
                        .map(Limit::measure)
                        .allMatch(measure -> measure.equals(Measure.steady(measure.id()))
                                && !measure.id().type().isRetained());
    }

    /** The outcome of a test that has the inputs of its entry, counted {@linkplain SharedCounts#matchBaseline the same} in a shared JVM, and passes; otherwise empty. */
    Optional<TestOutcome> unchanged(Cost shared, Optional<TestEntry> entry, TestInputs inputs) {
        if (entry.isEmpty()
                || !entry.get().hasWarningsOf(shared.runs().metadata())
                || !entry.get().has(inputs)) {
            return Optional.empty();
        }
        TestEntry own = entry.get();
        Figures alone = own.recorded().figures();
        // another order of the tests may leave this one undisturbed
        return unchanged(shared, own, alone).or(() -> unchanged(shared, own.inSharedJvm(), alone));
    }

    private Optional<TestOutcome> unchanged(Cost shared, TestEntry expected, Figures alone) {
        Optional<TestEntry> entry = Optional.of(expected);
        Cost cost = shared.withStartOf(alone);
        if (!SharedCounts.matchBaseline(compared(cost, entry), alone)) {
            return Optional.empty();
        }
        boolean same =
                shared.figures().steady().exactPart().equals(alone.steady().exactPart());
        // a little less is noise here, and no reason to renew the baseline
        Judged judged = judge(cost, entry).withoutImprovement();
        return Optional.of(TestOutcome.of(judged, settings(entry), same ? Optional.empty() : Optional.of(alone)));
    }

    /**
     * Adds the totals from a shared JVM to the entry that was just saved, so that it confirms the test even with an empty cache.
     *
     * @throws IOException if the baseline cannot be written
     */
    void saveSharedTotals(Cost alone, Cost shared, Meter meter) throws IOException {
        Recorded saved = Recorded.of(alone);
        Optional<Counts> totals = Optional.of(shared.figures().steady().retaining(List.of()));
        RunMetadata.Markers markers =
                new RunMetadata.Markers(/* converted= */ false, saved.declaredToVary(), saved.isStrict(), totals);
        var _ = write(saved.with(saved.metadata().with(markers)), Optional.empty(), meter);
    }

    /**
     * Judges a cost against the baseline, unless the test's entry is about to be saved, or it has none and needs none.
     */
    Judged judge(Cost cost, Optional<TestEntry> entry) {
        boolean hasBaselineToMeet = entry.isPresent() || test.needsBaseline();
        if (hasBaselineToMeet && !saves(entry)) {
            return compared(cost, entry);
        }
        Judged alone = Judge.withoutBaseline().judge(cost, limitsWithoutBaseline(entry));
        return alone.verdict() instanceof Verdict.Pass || !hasBaselineToMeet ? alone : compared(cost, entry);
    }

    private Judged compared(Cost cost, Optional<TestEntry> entry) {
        TreeMap<String, Recorded> entries = new TreeMap<>();
        entry.ifPresent(found -> entries.put(test.name(), recorded(found, cost)));
        return new Judge(Optional.of(new BaselineFile(test.baseline(), true, entries)), List.of())
                .judge(cost, test.limits());
    }

    private Recorded recorded(TestEntry entry, Cost now) {
        return entry.under(now.runs().fingerprint(), test.body());
    }

    private TestOutcome outcome(ScenarioResult result, Optional<TestEntry> entry, Meter meter) throws IOException {
        return switch (result) {
            case Failed _ -> TestOutcome.of(result, settings(entry), Optional.empty());
            case Judged judged -> {
                Optional<AcceptedGrowth> growth =
                        mode == TestMode.ACCEPT && entry.isPresent() && !isRenamed(entry.get())
                                ? AcceptedGrowth.of(judged)
                                : Optional.empty();
                if (growth.isPresent()) {
                    Path file = baselines.accept(test.baseline(), judged, growth.get());
                    yield new TestOutcome(
                            judge(judged.cost(), entry()),
                            settings(entry),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(file),
                            Optional.empty());
                }
                boolean passedAlone = judged.baseline().isEmpty() && judged.verdict() instanceof Verdict.Pass;
                yield passedAlone && saves(entry) ? save(judged, entry, meter) : followRename(judged, entry, meter);
            }
        };
    }

    boolean saves(Optional<TestEntry> entry) {
        return mode == TestMode.SAVE_BASELINE || (entry.isEmpty() && maySave());
    }

    private boolean maySave() {
        return !onBuildServer || mode.savesOnBuildServers();
    }

    /** If a comparison was asked for and there is no entry, the report has to list the limits on growth as unchecked. */
    private List<Limit> limitsWithoutBaseline(Optional<TestEntry> entry) {
        return mode == TestMode.COMPARE && entry.isEmpty()
                ? Limit.withDefaults(test.limits())
                : test.limits().stream().filter(limit -> !limit.needsBaseline()).toList();
    }

    /** The JVM options that the test needs, or else the options of the entry that it is compared with. */
    List<String> settings(Optional<TestEntry> entry) {
        return !test.settings().isEmpty() || mode == TestMode.SAVE_BASELINE
                ? test.settings()
                : entry.map(TestEntry::settings).orElse(List.of());
    }

    private TestOutcome save(Judged measured, Optional<TestEntry> entry, Meter meter) throws IOException {
        Recorded now = Recorded.of(measured.cost());
        Optional<TestEntry> replaced = entry.filter(old -> isRenamed(old) || !old.costsTheSameAs(now));
        Optional<Path> saved = Optional.of(write(now, entry, meter));
        return new TestOutcome(measured, settings(entry), Optional.empty(), replaced, saved, Optional.empty());
    }

    private TestOutcome followRename(Judged judged, Optional<TestEntry> entry, Meter meter) throws IOException {
        Optional<TestEntry> renamed = entry.filter(this::isRenamed);
        Optional<Path> saved = Optional.empty();
        if (renamed.isPresent() && maySave() && ExitCode.of(List.of(judged), false) == ExitCode.WITHIN_LIMITS) {
            Recorded now = Recorded.of(judged.cost());
            // A cheaper test may be a new one of the same code, with the renamed one still to run: keep the old
            // entry for it. Otherwise carry the old numbers over, so that growth within the limits cannot add up
            // over several renames.
            saved = Optional.of(
                    renamed.get().exceeds(now)
                            ? write(now, Optional.empty(), meter)
                            : write(recorded(renamed.get(), judged.cost()), renamed, meter));
        }
        return new TestOutcome(judged, settings(entry), renamed, Optional.empty(), saved, Optional.empty());
    }

    private Path write(Recorded cost, Optional<TestEntry> replaced, Meter meter) throws IOException {
        String inputs = meter.inputs().flatMap(TestInputs::publicDigest).orElse("unknown");
        Fingerprint conditions = cost.fingerprint().with(Map.of(Fingerprint.TEST_INPUTS, inputs));
        Path file = baselines.save(test.baseline(), test.name(), cost.with(conditions));
        if (replaced.filter(this::isRenamed).isPresent()) {
            baselines.remove(replaced.get());
        }
        return file;
    }

    private boolean isRenamed(TestEntry entry) {
        return !entry.name().equals(test.name());
    }
}
