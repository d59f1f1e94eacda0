package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the tests of one run of a build have left.
 *
 * @param outcomes one for each invocation of a test, and for each class that failed or was skipped as a whole
 * @param counts the folder of each module's counts files, if it has any
 */
public record TestReports(List<Outcome> outcomes, Map<String, Path> counts) {

    /** Each test keeps its first outcome, and this run's counts files are moved to those of the later one. */
    TestReports continuedBy(TestReports later) throws IOException {
        Function<Outcome, List<Object>> name = test -> List.of(test.module(), test.className(), test.name());
        Set<List<Object>> ran = outcomes.stream()
                .filter(test -> test.status() != Status.SKIPPED)
                .map(name)
                .collect(Collectors.toSet());
        List<Outcome> all = Stream.concat(
                        outcomes.stream().filter(test -> ran.contains(name.apply(test))),
                        later.outcomes.stream().filter(test -> !ran.contains(name.apply(test))))
                .toList();
        Map<String, Path> folders = new HashMap<>(later.counts);
        for (Map.Entry<String, Path> own : counts.entrySet()) {
            if (folders.putIfAbsent(own.getKey(), own.getValue()) != null) {
                // a later JVM may have had the same process ID
                String prefix = UUID.randomUUID() + "-";
                for (Path file : FileTree.files(own.getValue(), "*")) {
                    Files.move(file, folders.get(own.getKey()).resolve(prefix + file.getFileName()));
                }
            }
        }
        return new TestReports(all, folders);
    }

    /** Whether a JVM has reserved a counts file, and never finished it. */
    public boolean lostCounts() throws IOException {
        for (Path folder : counts.values()) {
            if (!FileTree.files(folder, "*.counts.owner").isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** The {@link #counts} folders into which a JVM has written its file. */
    public Map<String, Path> writtenCounts() throws IOException {
        Map<String, Path> written = new HashMap<>();
        for (Map.Entry<String, Path> folder : counts.entrySet()) {
            if (!FileTree.files(folder.getValue(), "*.counts").isEmpty()) {
                written.put(folder.getKey(), folder.getValue());
            }
        }
        return written;
    }
}
