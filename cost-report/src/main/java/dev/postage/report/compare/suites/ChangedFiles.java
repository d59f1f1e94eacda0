package dev.postage.report.compare.suites;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files that differ between two commits.
 *
 * @param paths from the root of the repository, with forward slashes
 */
public record ChangedFiles(List<String> paths) {
    private static final Pattern RESOURCE = Pattern.compile("(?:.*/)?src/(?:main|\\w+Main)/resources/(.*)");
    private static final Pattern TEST_OR_PROSE =
            Pattern.compile("(?:(?!src/)[^/]+/)*(src/(test|testFixtures|\\w+Test)/.*|[^/]*\\.(md|adoc|rst))");

    /** The names of the main resources among them. */
    List<String> resources() {
        return paths.stream()
                .map(RESOURCE::matcher)
                .filter(Matcher::matches)
                .map(resource -> resource.group(1))
                .toList();
    }

    /** Whether there are any, and all are tests or documents, which cannot change what the product costs. */
    public boolean areTestsOrDocuments() {
        return !paths.isEmpty() && paths.stream().allMatch(TEST_OR_PROSE.asMatchPredicate());
    }
}
