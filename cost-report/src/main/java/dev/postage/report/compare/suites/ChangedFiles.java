package dev.postage.report.compare.suites;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files that differ between two commits.
 *
 * @param paths from the root of the repository, with forward slashes
 */
public record ChangedFiles(List<String> paths) {
    private static final Pattern RESOURCE = Pattern.compile("(?:.*/)?src/(?:main|\\w+Main)/resources/(.*)");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|kt|scala|groovy|aj)");
    private static final Pattern TEST_OR_PROSE =
            Pattern.compile("(?:(?!src/)[^/]+/)*(src/(test|testFixtures|\\w+Test)/.*|[^/]*\\.(md|adoc|rst))");

    /** Their names, without their folders. */
    public List<String> names() {
        return paths.stream().map(ChangedFiles::nameOf).toList();
    }

    /** The names of those of a commit's files that no changed file shares its name with. */
    public Set<String> otherNamesIn(List<String> files) {
        Set<String> others = files.stream().map(ChangedFiles::nameOf).collect(Collectors.toCollection(HashSet::new));
        names().forEach(others::remove);
        return others;
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The names of the main resources among them. */
    List<String> resources() {
        return paths.stream()
                .map(RESOURCE::matcher)
                .filter(Matcher::matches)
                .map(resource -> resource.group(1))
                .toList();
    }

    /** Whether none of them is a source file or a resource of the main code. */
    public boolean spareMainCode() {
        return resources().isEmpty()
                && paths.stream()
                        .noneMatch(SOURCE.asMatchPredicate()
                                .and(TEST_OR_PROSE.asMatchPredicate().negate()));
    }

    /** Whether there are any, and all are tests or documents, which cannot change what the product costs. */
    public boolean areTestsOrDocuments() {
        return !paths.isEmpty() && paths.stream().allMatch(TEST_OR_PROSE.asMatchPredicate());
    }
}
