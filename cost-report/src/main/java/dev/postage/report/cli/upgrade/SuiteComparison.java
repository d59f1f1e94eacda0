package dev.postage.report.cli.upgrade;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the ordinary tests of two commits, module by module, as {@code postage read} compares them with a baseline.
 *
 * @param base the name of the earlier commit
 */
record SuiteComparison(String base, CountedSuites before, CountedSuites now) {
    private static final int NAMED_FAILURES = 3;

    /**
     * One report for each module with tests, and one for each test that has begun to fail.
     *
     * @param limits as the user wrote them; each applies in the modules that have a matching test
     * @param scratch a folder for the baselines
     * @throws LaunchException if the counts of the earlier commit are incomplete
     * @throws LimitException if a limit matches no test, or cannot apply to tests
     */
    Map<String, ReportDocument> reports(List<String> limits, Path scratch)
            throws IOException, LaunchException, LimitException {
        requireMatching(limits);
        Map<String, ReportDocument> reports = new LinkedHashMap<>();
        for (String module : now.suites().keySet()) {
            Path folder = Files.createTempDirectory(scratch, "suite");
            reports.put(module.isEmpty() ? "tests" : module, report(module, limits, folder));
        }
        now.failures().forEach((test, reason) -> {
            if (!before.failures().containsKey(test)) {
                Failed failed = new Failed(test, "the test fails: " + reason);
                reports.put(test, ReportDocument.of(new Report(List.of(failed), false)));
            }
        });
        return reports;
    }

    private void requireMatching(List<String> limits) throws LimitException {
        for (String limit : limits) {
            ScopedLimit scoped = ScopedLimit.parse(limit);
            if (now.suites().values().stream().noneMatch(suite -> matches(scoped, suite))) {
                throw new LimitException(
                        limit, "matches no test. Use a pattern for package.Class.method or an endpoint");
            }
        }
    }

    private ReportDocument report(String module, List<String> limits, Path folder)
            throws IOException, LaunchException, LimitException {
        SuiteCost suite = now.suites().get(module);
        Optional<String> baseline = saveBaseline(module, folder);
        List<String> applicable = new ArrayList<>();
        for (String limit : limits) {
            ScopedLimit scoped = ScopedLimit.parse(limit);
            if (matches(scoped, suite)
                    && (baseline.isPresent() || !scoped.limit().needsBaseline())) {
                applicable.add(limit);
            }
        }
        return ReportDocument.of(
                new SuiteGate(folder, applicable, baseline, Optional.empty(), Optional.empty()).judge(suite), false);
    }

    /** Returns the baseline's name; empty if the module had no tests. */
    private Optional<String> saveBaseline(String module, Path folder) throws IOException, LaunchException {
        SuiteCost earlier = before.suites().get(module);
        if (earlier == null) {
            return Optional.empty();
        }
        Optional<String> name = Optional.of(Baselines.isName(base) ? base : "base");
        if (new SuiteGate(folder, List.of(), Optional.empty(), name, Optional.empty())
                .save(earlier)
                .isEmpty()) {
            throw LaunchException.notComparable(
                    "the counts of " + testsOf(module) + " at " + base + " are incomplete. To see why,"
                            + " run them with the agent at that commit, and then 'postage read'");
        }
        return name;
    }

    private static boolean matches(ScopedLimit limit, SuiteCost suite) {
        return !suite.tests().stream().allMatch(test -> limit.fitsNone(test.names()));
    }

    /** Sentences about what could not be compared, or only in part. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        now.suites().keySet().stream()
                .filter(module -> !before.suites().containsKey(module))
                .forEach(module -> notes.add(
                        "There is nothing to compare " + testsOf(module) + " with: none ran at " + base + "."));
        before.suites().keySet().stream()
                .filter(module -> !now.suites().containsKey(module))
                .forEach(module -> notes.add("None of " + testsOf(module) + " run any more."));
        if (!before.failures().isEmpty()) {
            List<String> some =
                    before.failures().keySet().stream().limit(NAMED_FAILURES).toList();
            int others = before.failures().size() - some.size();
            notes.add("Tests that fail at " + base + " are counted only up to their failure: " + String.join(", ", some)
                    + (others == 0 ? "." : " and " + others + " more."));
        }
        return notes;
    }

    private static String testsOf(String module) {
        return module.isEmpty() ? "the tests" : "the tests of " + module;
    }
}
