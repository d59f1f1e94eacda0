package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.RowKind;
import dev.postage.report.cost.RunCosts;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.files.OutputFile;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores the costs of tests and listeners in an ordinary {@link BaselineFile}. A test has one entry for its first runs and, if
 * it ran again, one for its later runs; each run counts as a message. The file is {@code NAME.tests}, so that a baseline of
 * scenarios can have the same name.
 */
public final class SuiteBaseline {

    private static final List<Phase> PHASES = List.of(Phase.COLD, Phase.STEADY);

    private final String name;
    private final Path file;

    /** @throws IllegalArgumentException if the name is not {@linkplain Baselines#isName valid} */
    public SuiteBaseline(Baselines folder, String name) {
        this.name = name;
        this.file = folder.file(name).resolveSibling(name + ".tests");
    }

    /** Where it is stored. */
    public Path file() {
        return file;
    }

    /**
     * Its content; empty if the file does not exist.
     *
     * @throws IOException if it cannot be read or is damaged
     */
    public Optional<SavedSuite> read() throws IOException {
        return Files.exists(file) ? Optional.of(BaselineReader.readSuite(name, file)) : Optional.empty();
    }

    /**
     * The conditions that the file states for all tests, even if it lists none.
     *
     * @throws IOException if it is missing, damaged or cannot be read
     */
    public Fingerprint conditions() throws IOException {
        return BaselineReader.sharedConditions(file);
    }

    /**
     * Checks that {@link #save} can succeed, so that a command can fail before it does any work.
     *
     * @throws IOException if the file could not be written, or if the existing one is damaged or too new
     */
    public void requireWritable() throws IOException {
        OutputFile.requireWithFolder(file);
        read();
    }

    /**
     * Records the tests that ran. The entries of other tests stay if they have the same conditions, because a build may have
     * run only part of the suite. If all tests ran, the requests that they no longer send are dropped.
     *
     * @throws IOException if the old file is damaged or the new one cannot be written; the old one is then unchanged
     */
    public void save(SuiteCost suite) throws IOException {
        Optional<SavedSuite> earlier = read();
        SortedMap<String, Recorded> entries = notRun(earlier, suite);
        entries.values().removeIf(entry -> !entry.fingerprint().equals(suite.fingerprint()));
        Map<String, SavedSuite.Details> details =
                new HashMap<>(earlier.map(SavedSuite::details).orElse(Map.of()));
        details.keySet().retainAll(entries.keySet());
        SavedCode code = details.isEmpty()
                ? SavedCode.of(suite.code(), suite.methodCosts())
                : earlier.orElseThrow().code().updatedBy(suite.code());
        suite.tests().forEach(test -> add(test, suite, entries, details));
        Files.createDirectories(file.toAbsolutePath().getParent());
        OutputFile.write(
                file, BaselineWriter.text(new SavedSuite(new BaselineFile(name, true, entries), details, code)));
    }

    /**
     * How many tests {@link #save} would drop, because they did not run now and have other conditions.
     *
     * @throws IOException if the file is damaged
     */
    public long droppedBySaving(SuiteCost suite) throws IOException {
        return notRun(read(), suite).entrySet().stream()
                .filter(entry -> SavedSuite.isFirst(entry.getKey()))
                .filter(entry -> !entry.getValue().fingerprint().equals(suite.fingerprint()))
                .count();
    }

    private static SortedMap<String, Recorded> notRun(Optional<SavedSuite> earlier, SuiteCost suite) {
        SortedMap<String, Recorded> entries = new TreeMap<>();
        earlier.ifPresent(saved -> entries.putAll(saved.file().scenarios()));
        if (suite.hasTests()) {
            earlier.ifPresent(saved ->
                    entries.keySet().removeAll(saved.vanishedFrom(suite).keySet()));
        }
        Set<MethodKey> ran = new HashSet<>(suite.leftOut().keySet());
        suite.tests().forEach(test -> ran.add(test.method()));
        ran.forEach(test -> PHASES.forEach(phase -> entries.remove(key(test, phase))));
        return entries;
    }

    private static void add(
            TestCost test, SuiteCost suite, Map<String, Recorded> entries, Map<String, SavedSuite.Details> details) {
        for (Phase phase : PHASES) {
            if (test.available(phase) == phase && test.runs(phase).runs() > 0) {
                String key = key(test.method(), phase);
                List<DefaultLimit> limits = SuiteLimits.of(test, phase, suite.metrics());
                entries.put(key, entry(test.runs(phase), suite, limits));
                test.details()
                        .ifPresent(known -> details.put(
                                key,
                                new SavedSuite.Details(
                                        known.oneTime(phase), known.arguments(), request(test, limits))));
            }
        }
    }

    private static Optional<SavedSuite.Request> request(TestCost test, List<DefaultLimit> limits) {
        List<String> limited =
                limits.stream().map(limit -> limit.metric().label()).toList();
        return Optional.of(test.row().kind())
                .filter(kind -> kind != RowKind.TEST)
                .map(kind -> new SavedSuite.Request(kind, test.cheapest().filter(limited::contains)));
    }

    private static String key(MethodKey test, Phase phase) {
        return SavedSuite.key(TestCost.nameOf(test), test.descriptor(), phase);
    }

    /** A test has no whole runs, coverage, methods or types, so its entry has no lines for them. */
    private static Recorded entry(RunCosts runs, SuiteCost suite, List<DefaultLimit> limits) {
        Counts total = runs.total()
                .retaining(suite.metrics().stream().map(MetricId::label).toList());
        return new Recorded(
                new Figures(runs.runs(), total, Counts.ZERO, Counts.ZERO, suite.metrics()),
                Recorded.CoverageSize.NONE,
                suite.fingerprint(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Spread.none(total),
                limits);
    }
}
