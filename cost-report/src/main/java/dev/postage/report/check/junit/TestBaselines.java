package dev.postage.report.check.junit;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.files.LockFile;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The folder of a project's test baselines. Not thread-safe, but several processes may change it at once. */
public final class TestBaselines {
    private final Baselines files;

    public TestBaselines(Baselines files) {
        this.files = files;
    }

    /**
     * The entry of a test in the baseline of its class; empty if there is none.
     *
     * @throws IOException if the baseline is damaged or cannot be read
     */
    Optional<TestEntry> entry(String baseline, String test) throws IOException {
        return Optional.ofNullable(withAccepted(baseline).scenarios().get(test))
                .map(recorded -> new TestEntry(baseline, test, recorded));
    }

    /**
     * The entries of these tests, in whichever baseline they are.
     *
     * @throws IOException if a baseline is damaged or cannot be read
     */
    public List<TestEntry> entries(List<String> tests) throws IOException {
        List<TestEntry> entries = new ArrayList<>();
        for (String baseline : tests.isEmpty() ? List.<String>of() : files.names()) {
            withAccepted(baseline).scenarios().forEach((test, recorded) -> {
                if (tests.contains(test)) {
                    entries.add(new TestEntry(baseline, test, recorded));
                }
            });
        }
        return entries;
    }

    private BaselineFile withAccepted(String baseline) throws IOException {
        return AcceptFiles.of(files, baseline).addedTo(files.read(baseline));
    }

    /**
     * Records the growth of a test as intended, and returns the new file.
     *
     * @throws IOException if it cannot be written
     */
    Path accept(String baseline, Judged judged, AcceptedGrowth growth) throws IOException {
        return AcceptFiles.of(files, baseline).add(judged, growth);
    }

    /**
     * Adds or replaces an entry, and returns its file.
     *
     * @throws IOException if the baseline cannot be read or written
     */
    Path save(String baseline, String test, Recorded cost) throws IOException {
        BaselineFile added = new BaselineFile(baseline, true, new TreeMap<>(Map.of(test, cost)));
        return change(baseline, test, added::keeping);
    }

    /**
     * Removes an entry, and its file if it was the last.
     *
     * @throws IOException if the baseline cannot be read or written
     */
    public void remove(TestEntry entry) throws IOException {
        change(entry.baseline(), entry.name(), before -> {
            TreeMap<String, Recorded> rest = new TreeMap<>(before.scenarios());
            rest.remove(entry.name());
            return new BaselineFile(before.name(), true, rest);
        });
    }

    @SuppressWarnings("try") // the lock is only held
    private Path change(String baseline, String test, UnaryOperator<BaselineFile> change) throws IOException {
        Path file = files.file(baseline);
        try (LockFile _ = LockFile.take(file)) {
            BaselineFile changed = change.apply(files.read(baseline));
            if (changed.scenarios().isEmpty()) {
                files.delete(baseline);
            } else {
                files.write(changed);
            }
            AcceptFiles.of(files, baseline).remove(test::equals);
        }
        return file;
    }
}
