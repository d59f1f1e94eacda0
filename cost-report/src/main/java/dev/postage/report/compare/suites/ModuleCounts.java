package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.measure.suite.BuildFolders;
import dev.postage.report.measure.suite.NoTestsException;
import dev.postage.report.measure.suite.SuiteReader;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the counts files that the tests of one module wrote. A result is empty if no test was counted. */
final class ModuleCounts {
    private ModuleCounts() {}

    static Optional<SuiteCost> read(BuildFolders build, Path folder) throws IOException {
        try {
            return Files.isDirectory(folder)
                    ? Optional.of(SuiteReader.read(folder, List.of("."), build))
                    : Optional.empty();
        } catch (NoTestsException e) {
            return Optional.empty();
        }
    }

    /** Reads a run together with a second run of some classes, which supplies the {@code replaced} rows and any missing ones. */
    static Optional<SuiteCost> read(BuildFolders build, Path folder, Path secondFolder, Predicate<MethodKey> replaced)
            throws IOException {
        Optional<SuiteCost> first = read(build, folder);
        Optional<SuiteCost> second = read(build, secondFolder);
        if (first.isEmpty() || second.isEmpty()) {
            return first.or(() -> second);
        }
        SortedMap<MethodKey, TestCost> rows = new TreeMap<>();
        first.get().tests().forEach(row -> rows.put(row.method(), row));
        rows.keySet().removeIf(replaced);
        second.get().tests().forEach(row -> rows.putIfAbsent(row.method(), row));
        // a test that now finishes may load code that the first run never reached
        SuiteCost both = SuiteReader.read(folder, List.of(".", secondFolder.toString()), build);
        rows.keySet().removeAll(both.leftOut().keySet());
        return Optional.of(both.withTests(List.copyOf(rows.values())));
    }
}
