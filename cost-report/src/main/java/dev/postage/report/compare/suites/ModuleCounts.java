package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.NoTestsException;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the counts files that the tests of one module wrote. A result is empty if no test was counted. */
final class ModuleCounts {
    private ModuleCounts() {}

    static Optional<SuiteCost> read(BuildFolders build, Path folder) throws IOException {
        try {
            return Files.isDirectory(folder)
                    ? Optional.of(SuiteReader.read(folder, List.of("."), build))
                    : Optional.empty();
        } catch (NoTestsException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads a run together with a second run of some classes, which supplies the rows of these tests and any missing
     * ones.
     */
    static Optional<SuiteCost> read(BuildFolders build, Path folder, Path secondFolder, List<ReportedTest> replaced)
            throws IOException {
        if (replaced.stream().anyMatch(ReportedTest::isWholeClass)) {
            // their JVM has been made up for; any of its tests that are still missing will be named
            for (Path marker : FileTree.files(folder, "*.counts.owner")) {
                Files.delete(marker);
            }
        }
        Optional<SuiteCost> first =
                FileTree.files(folder, "*.counts").isEmpty() ? Optional.empty() : read(build, folder);
        Optional<SuiteCost> second = read(build, secondFolder);
        if (first.isEmpty() || second.isEmpty()) {
            return first.or(() -> second);
        }
        SortedMap<MethodKey, TestCost> rows = new TreeMap<>();
        first.get().tests().forEach(row -> rows.put(row.method(), row));
        rows.keySet().removeIf(row -> replaced.stream().anyMatch(test -> test.isRunOf(test.module(), row)));
        second.get().tests().forEach(row -> rows.putIfAbsent(row.method(), row));
        // a test that now finishes may load code that the first run never reached
        SuiteCost both = SuiteReader.read(folder, List.of(".", secondFolder.toString()), build);
        rows.keySet().removeAll(both.problems().leftOut().keySet());
        List<TestCost> kept = List.copyOf(rows.values());
        return Optional.of(both.with(
                kept,
                executed(both.code(), List.of(first.get(), second.get()), kept),
                first.get().outside()));
    }

    /**
     * The rows that ran twice must not look like work outside the tests, so this takes the most that either run did
     * there.
     */
    private static ProjectCode executed(ProjectCode code, List<SuiteCost> runs, List<TestCost> rows) {
        Map<MethodKey, Long> executed = new HashMap<>();
        for (SuiteCost run : runs) {
            Map<MethodKey, Counts> inRows = run.methodCosts();
            run.code()
                    .executed()
                    .forEach((method, all) -> executed.merge(
                            method,
                            all - inRows.getOrDefault(method, Counts.ZERO).instructions(),
                            Math::max));
        }
        SuiteCost.methodCosts(rows)
                .forEach((method, cost) ->
                        executed.computeIfPresent(method, (_, outside) -> outside + cost.instructions()));
        return new ProjectCode(code.methods(), executed, code.otherThreads(), code.files());
    }
}
