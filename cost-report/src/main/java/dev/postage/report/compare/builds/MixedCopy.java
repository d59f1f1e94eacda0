package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies a built checkout, taking the folders of the tests from another. Links are copied, and never followed.
 *
 * @param testFolders relative to a checkout
 */
record MixedCopy(List<Path> testFolders) {
    /** A plugin that compiled these would bring back the tests that were removed from the class files. */
    private static final Pattern TEST_SOURCE =
            Pattern.compile("(.*/)?src/[^/]+/(java|kotlin|groovy|scala)/.*\\.(java|kt|groovy|scala|aj)");

    /**
     * The lines that name a scenario or example in a feature file, in any language, or a test in a suite file of
     * TestNG.
     */
    private static final Pattern SCENARIO = Pattern.compile("[^\\s|#@\":]+( [^\\s\":]+){0,2}:.*|\\|.*");

    private static final Pattern IN_SUITE = Pattern.compile(".*<(class|include|package|suite-file) .*");

    void make(Path mainCode, Path tests, Path target) throws IOException {
        for (Path file : FileTree.entries(mainCode, path -> !testFolders.contains(mainCode.relativize(path)))) {
            Path copy = target.resolve(mainCode.relativize(file));
            FileTree.copyEntry(file, copy, LinkOption.NOFOLLOW_LINKS);
            if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)) {
                // plugins use the modification time to decide what is up to date
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            }
        }
        for (Path file : FileTree.entries(tests, path -> leadsToTests(tests.relativize(path), target))) {
            Path copy = target.resolve(tests.relativize(file));
            Path today = mainCode.resolve(tests.relativize(file));
            boolean suite = file.toString().endsWith(".xml") && lines(file).anyMatch(line -> line.contains("<suite "));
            if (suite && hasLost(IN_SUITE, file, today)) {
                FileTree.copyEntry(today, copy, LinkOption.NOFOLLOW_LINKS);
            } else if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)
                    && !(file.toString().endsWith(".feature") && hasLost(SCENARIO, file, today))) {
                FileTree.copyEntry(file, copy, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    /**
     * Whether the old file has a matching line that today's lacks. An old list of tests would bring back those that
     * today's has dropped.
     */
    private static boolean hasLost(Pattern entry, Path old, Path today) throws IOException {
        return !withoutStepTables(lines(old).toList())
                .filter(entry.asMatchPredicate())
                .allMatch(lines(today).collect(Collectors.toSet())::contains);
    }

    /**
     * Drops the data tables of steps from a feature file. A table below a step is only its data, whereas each row below
     * a heading is an example to run.
     */
    private static Stream<String> withoutStepTables(List<String> lines) {
        List<String> kept = new ArrayList<>();
        boolean belowStep = false;
        for (String line : lines) {
            if (!line.startsWith("|") || !belowStep) {
                kept.add(line);
            }
            if (!line.isEmpty() && !line.startsWith("|") && !line.startsWith("#")) {
                belowStep = !SCENARIO.matcher(line).matches();
            }
        }
        return kept.stream();
    }

    private static Stream<String> lines(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .lines()
                        .map(line -> line.strip().replaceAll("\\s+", " "))
                : Stream.empty();
    }

    private boolean leadsToTests(Path path, Path target) {
        String name = FileTree.withSlashes(path);
        return testFolders.stream().anyMatch(folder -> folder.startsWith(path) || path.startsWith(folder))
                && !Files.isSymbolicLink(target.resolve(path))
                && (name.contains("/resources/") || !TEST_SOURCE.matcher(name).matches());
    }
}
