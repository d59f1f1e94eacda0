package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Copies a built checkout, taking the folders of the tests from another. Links are copied, and never followed.
 *
 * @param testFolders relative to a checkout
 */
record MixedCopy(List<Path> testFolders) {
    /** A plugin that compiled these would bring back the tests that were removed from the class files. */
    private static final Pattern TEST_SOURCE =
            Pattern.compile("(.*/)?src/[^/]+/(java|kotlin|groovy|scala)/.*\\.(java|kt|groovy|scala|aj)");

    void make(Path mainCode, Path tests, Path target) throws IOException {
        for (Path file : FileTree.entries(mainCode, path -> !testFolders.contains(mainCode.relativize(path)))) {
            Path copy = target.resolve(mainCode.relativize(file));
            FileTree.copyEntry(file, copy, LinkOption.NOFOLLOW_LINKS);
            if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)) {
                // plugins tell by the time what is up to date
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            }
        }
        for (Path file : FileTree.entries(tests, path -> leadsToTests(tests.relativize(path), target))) {
            Path copy = target.resolve(tests.relativize(file));
            if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                FileTree.copyEntry(file, copy, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    private boolean leadsToTests(Path path, Path target) {
        String name = path.toString().replace(File.separatorChar, '/');
        return testFolders.stream().anyMatch(folder -> folder.startsWith(path) || path.startsWith(folder))
                && !Files.isSymbolicLink(target.resolve(path))
                && (name.contains("/resources/") || !TEST_SOURCE.matcher(name).matches());
    }
}
