package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.FIRST_RUN_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.MIN_RUNS_FOR_WRITE_LIMITS;
import static dev.postage.report.runs.NoiseThresholds.TEST_INSTRUCTIONS_FLOOR;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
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
import java.math.BigDecimal;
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
    /**
     * A suite has no spread, so it only gets default limits on metrics that do not depend on timing or on which test ran before.
     */
    private static final Set<MetricType> STABLE =
            Set.of(MetricType.SQL_STATEMENTS, MetricType.SQL_COMMITS, MetricType.FILE_SYNCS);

    /** The metrics that only get a default limit if a test runs often enough to even out buffering. */
    private static final Set<MetricType> STABLE_OVER_MANY_RUNS = Set.of(
            MetricType.SOCKET_WRITES,
            MetricType.SOCKET_BYTES_WRITTEN,
            MetricType.FILE_WRITES,
            MetricType.FILE_BYTES_WRITTEN);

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
     * run only part of the suite.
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
        Set<MethodKey> ran = new HashSet<>(suite.leftOut().keySet());
        suite.tests().forEach(test -> ran.add(test.method()));
        ran.forEach(test -> PHASES.forEach(phase -> entries.remove(key(test, phase))));
        return entries;
    }

    private static void add(
            TestCost test, SuiteCost suite, Map<String, Recorded> entries, Map<String, SavedSuite.Details> details) {
        for (Phase phase : PHASES) {
            if (test.available(phase) == phase) {
                String key = key(test.method(), phase);
                List<DefaultLimit> limits =
                        currentDefaults(suite.metrics(), phase, test.runs(phase).runs());
                entries.put(key, entry(test.runs(phase), suite, test.details().isEmpty() ? limits : withFloor(limits)));
                test.details()
                        .ifPresent(known ->
                                details.put(key, new SavedSuite.Details(known.oneTime(phase), known.arguments())));
            }
        }
    }

    private static String key(MethodKey test, Phase phase) {
        return SavedSuite.key(test.className() + "." + test.name(), test.descriptor(), phase);
    }

    private static List<DefaultLimit> withFloor(List<DefaultLimit> limits) {
        return limits.stream()
                .map(limit -> limit.metric() == Metric.INSTRUCTIONS
                        ? new DefaultLimit(limit.metric(), limit.percent(), BigDecimal.valueOf(TEST_INSTRUCTIONS_FLOOR))
                        : limit)
                .toList();
    }

    /** The default limits that this release saves for this many first runs ({@link Phase#COLD}) or later runs. */
    public static List<DefaultLimit> currentDefaults(List<MetricId> metrics, Phase phase, long runs) {
        BigDecimal least = phase == Phase.COLD ? BigDecimal.valueOf(FIRST_RUN_PERCENT) : BigDecimal.ZERO;
        return DefaultLimit.current(metrics).stream()
                .filter(limit -> isStable(limit.metric().type(), runs))
                .map(limit -> new DefaultLimit(limit.metric(), limit.percent().max(least), limit.floor()))
                .toList();
    }

    private static boolean isStable(MetricType type, long runs) {
        return !type.isBuiltIn()
                || STABLE.contains(type)
                || (runs >= MIN_RUNS_FOR_WRITE_LIMITS && STABLE_OVER_MANY_RUNS.contains(type));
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
