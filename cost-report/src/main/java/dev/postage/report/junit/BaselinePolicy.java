package dev.postage.report.junit;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides for a test with {@code @MessageCost} which baseline entry is its own, whether it is compared with that entry, and
 * when the entry is saved.
 *
 * <p>The entry of a renamed test can only be recognised by what the test runs. So the test is measured first, with its fixed
 * limits, and compared with the baseline afterwards.
 *
 * @param test what is to be checked
 * @param mode what the build asks for
 * @param baselines those of the project
 * @param onBuildServer whether a missing entry is an error, because nobody would commit a saved one
 */
public record BaselinePolicy(AnnotatedTest test, TestMode mode, TestBaselines baselines, boolean onBuildServer) {
    /** Measures the test. */
    @FunctionalInterface
    public interface Meter {
        /**
         * Measures the test, and checks limits without a baseline.
         *
         * @param settings JVM options for assertions and locale
         * @param confirm whether a second JVM has to confirm the cost
         * @throws LaunchException if nothing can be measured; a test that fails is a result
         */
        ScenarioResult measure(List<String> settings, List<Limit> limits, boolean confirm)
                throws LaunchException, InterruptedException;
    }

    /**
     * Measures the test, judges it and updates its baseline.
     *
     * @param obsolete the names of the entries whose test no longer exists
     * @throws IOException if a baseline cannot be read or written
     */
    public TestOutcome check(Meter meter, List<String> obsolete)
            throws LaunchException, IOException, InterruptedException {
        Optional<TestEntry> entry = baselines.entry(test.baseline(), test.name());
        boolean confirm = saves(entry);
        List<Limit> limits = limitsWithoutBaseline(entry);
        List<String> settings = settings(entry);
        ScenarioResult result = meter.measure(settings, limits, confirm);
        if (entry.isEmpty() && result instanceof Judged measured) {
            entry = new RenameDetector(test.name(), test.labels(), test.body(), Recorded.of(measured.cost()))
                    .among(baselines.entries(obsolete));
            if (!settings(entry).equals(settings)) {
                result = meter.measure(settings(entry), limits, confirm);
            }
        }
        if (!(result instanceof Judged measured)) {
            return new TestOutcome(result, settings(entry), Optional.empty(), Optional.empty(), Optional.empty());
        }
        return saves(entry) && measured.verdict() instanceof Verdict.Pass
                ? save(measured, entry)
                : compare(measured, entry);
    }

    private boolean saves(Optional<TestEntry> entry) {
        return mode == TestMode.RENEW || (entry.isEmpty() && maySave());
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

    /** Those that the test needs, or else those of the entry that it is compared with. */
    private List<String> settings(Optional<TestEntry> entry) {
        return !test.settings().isEmpty() || mode == TestMode.RENEW
                ? test.settings()
                : entry.map(TestEntry::settings).orElse(List.of());
    }

    private TestOutcome save(Judged measured, Optional<TestEntry> entry) throws IOException {
        Recorded now = Recorded.of(measured.cost());
        Optional<TestEntry> replaced = entry.filter(old -> isRenamed(old) || !old.costsTheSameAs(now));
        return new TestOutcome(measured, settings(entry), Optional.empty(), replaced, Optional.of(write(now, entry)));
    }

    private TestOutcome compare(Judged measured, Optional<TestEntry> entry) throws IOException {
        Optional<Recorded> before =
                entry.map(found -> found.under(measured.cost().runs().fingerprint(), test.body()));
        Judged judged = judge(measured, before);
        Optional<TestEntry> renamed = entry.filter(this::isRenamed);
        Optional<Path> saved = Optional.empty();
        if (renamed.isPresent() && maySave() && ExitCode.of(List.of(judged), false) == ExitCode.WITHIN_LIMITS) {
            Recorded now = Recorded.of(measured.cost());
            // A cheaper test may be a new one of the same code, with the renamed one still to run: keep the old entry
            // for it.
            // Otherwise carry the old numbers over, so that growth within the limits cannot add up over several
            // renames.
            saved = Optional.of(
                    renamed.get().exceeds(now) ? write(now, Optional.empty()) : write(before.orElseThrow(), renamed));
        }
        return new TestOutcome(judged, settings(entry), renamed, Optional.empty(), saved);
    }

    /** A test with only fixed limits keeps its verdict. If it broke one, a comparable entry adds what has grown. */
    private Judged judge(Judged measured, Optional<Recorded> before) {
        boolean decides = test.needsBaseline() || (mode == TestMode.COMPARE && before.isPresent());
        boolean explains = before.isPresent() && measured.verdict() instanceof Verdict.Breach;
        if (!decides && !explains) {
            return measured;
        }
        TreeMap<String, Recorded> entries = new TreeMap<>();
        before.ifPresent(recorded -> entries.put(test.name(), recorded));
        Judged compared = new Judge(Optional.of(new BaselineFile(test.baseline(), true, entries)), List.of())
                .judge(measured.cost(), test.limits());
        return !decides && compared.verdict() instanceof Verdict.NotComparable ? measured : compared;
    }

    private Path write(Recorded cost, Optional<TestEntry> replaced) throws IOException {
        Path file = baselines.save(test.baseline(), test.name(), cost);
        if (replaced.filter(this::isRenamed).isPresent()) {
            baselines.remove(replaced.get());
        }
        return file;
    }

    private boolean isRenamed(TestEntry entry) {
        return !entry.name().equals(test.name());
    }
}
