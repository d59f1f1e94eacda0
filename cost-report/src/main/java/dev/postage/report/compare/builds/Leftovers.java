package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes what tests have written into a checkout, so that another run starts as the first did. The build's own output
 * stays, since it is told from theirs by the time at which it last changed. Not thread-safe.
 */
final class Leftovers {
    /** The tools write to these while tests run. */
    private static final Set<String> OF_TOOLS = Set.of(".git", ".gradle", ".kotlin");

    private final List<Period> periods = new ArrayList<>();

    /** When tests of a module ran, in milliseconds since the epoch. */
    private record Period(Path module, long startMs, long endMs) {}

    /** Notes when the tests of a run of the build ran, just after that run. */
    void learn(BuildExchange.Facts facts) {
        Map<Path, Long> started = new HashMap<>();
        for (BuildExchange.Fact fact : facts.all()) {
            if (fact.key().equals("testing")) {
                started.putIfAbsent(fact.module(), Long.valueOf(fact.value()));
            } else if (fact.key().equals("tested") && started.containsKey(fact.module())) {
                periods.add(new Period(fact.module(), started.remove(fact.module()), Long.parseLong(fact.value())));
            }
        }
        // the build has died
        started.forEach((module, startMs) -> periods.add(new Period(module, startMs, System.currentTimeMillis())));
    }

    /** All paths in a checkout that tests may write to, parents first. */
    static List<Path> pathsIn(Path checkout) {
        return FileTree.entries(
                checkout, path -> !OF_TOOLS.contains(path.getFileName().toString()));
    }

    /**
     * Deletes the files that tests have created or changed, and the folders that this leaves empty. The build copies
     * its resources again, but the caller must restore any source file.
     */
    void removeFrom(Path checkout, List<BuiltModule> modules) throws IOException {
        List<BuiltModule> compiled = modules.stream()
                .filter(module ->
                        module.folders().layout().classFolders().stream().anyMatch(Files::isDirectory))
                .toList();
        Deque<Path> leftovers = new ArrayDeque<>();
        for (Path path : pathsIn(checkout)) {
            if (!path.equals(checkout) && isLeftover(path, compiled)) {
                leftovers.push(path);
            }
        }
        // this spares a folder that has other files too
        leftovers.forEach(path -> path.toFile().delete());
    }

    /** A parallel build compiles one module while it tests another, and no later run compiles a class again. */
    private boolean isLeftover(Path path, List<BuiltModule> compiled) throws IOException {
        long changedMs = changedMs(path);
        List<Path> testing = periods.stream()
                .filter(period -> period.startMs() < changedMs && changedMs <= period.endMs())
                .map(Period::module)
                .toList();
        return !testing.isEmpty()
                && compiled.stream()
                        .noneMatch(module ->
                                (path.startsWith(module.folders().output()) && !testing.contains(module.folder()))
                                        || (path.toString().endsWith(".class")
                                                && module.folders().layout().classFolders().stream()
                                                        .anyMatch(path::startsWith)));
    }

    /**
     * When a file was last changed or created. A copied or unpacked file may keep an old time of modification. Zero for
     * a file that is gone.
     */
    private static long changedMs(Path path) throws IOException {
        boolean unix = path.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return Files.readAttributes(
                            path, unix ? "unix:ctime" : "lastModifiedTime,creationTime", LinkOption.NOFOLLOW_LINKS)
                    .values()
                    .stream()
                    .mapToLong(time -> ((FileTime) time).toMillis())
                    .max()
                    .orElseThrow();
        } catch (FileSystemException _) {
            return 0;
        }
    }
}
