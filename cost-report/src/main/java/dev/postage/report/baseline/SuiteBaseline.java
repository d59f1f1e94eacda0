package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.RunCosts;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.files.OutputFile;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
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
    /** Which test pays for loading a class depends on the other tests, so first runs get at least this allowance. */
    private static final BigDecimal FIRST_RUN_PERCENT = BigDecimal.valueOf(5);

    /**
     * A suite has no spread, so it only gets default limits on metrics that do not depend on timing or on which test ran before.
     */
    private static final Set<MetricType> SOUND =
            Set.of(MetricType.SQL_STATEMENTS, MetricType.SQL_COMMITS, MetricType.FILE_SYNCS);

    /** A full buffer or a pool's keep-alive falls to whichever run comes next, which only evens out over many runs. */
    private static final Set<MetricType> SOUND_OVER_MANY_RUNS = Set.of(
            MetricType.SOCKET_WRITES,
            MetricType.SOCKET_BYTES_WRITTEN,
            MetricType.FILE_WRITES,
            MetricType.FILE_BYTES_WRITTEN);

    private static final long MANY_RUNS = 200;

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
    public Optional<BaselineFile> read() throws IOException {
        return Files.exists(file)
                ? Optional.of(new BaselineFile(name, true, BaselineReader.readSuite(file)))
                : Optional.empty();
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
        SortedMap<String, Recorded> entries = new TreeMap<>();
        read().ifPresent(earlier -> entries.putAll(earlier.scenarios()));
        entries.values().removeIf(entry -> !entry.fingerprint().equals(suite.fingerprint()));
        for (Phase phase : List.of(Phase.COLD, Phase.STEADY)) {

            for (TestCost test : suite.tests()) {
                String key = key(test.names().get(0), test, phase);
                entries.remove(key);
                if (test.available(phase) == phase) {
                    RunCosts runs = test.runs(phase);
                    entries.put(key, entry(runs, suite, currentDefaults(suite.metrics(), phase, runs.runs())));
                }
            }
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        OutputFile.write(file, BaselineWriter.text(entries));
    }

    /** The entry for a test's first runs ({@link Phase#COLD}) or later runs, under either of its names. */
    public static Optional<Recorded> find(BaselineFile baseline, TestCost test, Phase phase) {
        return test.names().stream()
                .map(name -> baseline.scenarios().get(key(name, test, phase)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The default limits that this release saves for this many first runs ({@link Phase#COLD}) or later runs. */
    public static List<DefaultLimit> currentDefaults(List<MetricId> metrics, Phase phase, long runs) {
        BigDecimal least = phase == Phase.COLD ? FIRST_RUN_PERCENT : BigDecimal.ZERO;
        return DefaultLimit.current(metrics).stream()
                .filter(limit -> isSound(limit.metric().type(), runs))
                .map(limit -> new DefaultLimit(limit.metric(), limit.percent().max(least), limit.floor()))
                .toList();
    }

    private static boolean isSound(MetricType type, long runs) {
        return !type.isBuiltIn() || SOUND.contains(type) || (runs >= MANY_RUNS && SOUND_OVER_MANY_RUNS.contains(type));
    }

    private static String key(String name, TestCost test, Phase phase) {
        return name + test.method().descriptor() + (phase == Phase.COLD ? " first" : " later");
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
