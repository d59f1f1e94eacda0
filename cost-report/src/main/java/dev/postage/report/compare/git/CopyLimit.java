package dev.postage.report.compare.git;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The most that Postage copies of a project that no commit has. Such a folder may be anything, even a home folder.
 *
 * @param entries files, folders and links together
 * @param megabytes of 1,048,576 bytes each
 */
record CopyLimit(int entries, long megabytes) {
    static final CopyLimit DEFAULT = new CopyLimit(100_000, 2_000);

    /**
     * Lists a folder and all below it that passes a filter, parents first.
     *
     * @throws LaunchException as soon as that exceeds the limit
     */
    List<Path> list(Path top, Predicate<Path> filter) throws LaunchException {
        List<Path> found = new ArrayList<>(List.of(top));
        long bytes = 0;
        for (int i = 0; i < found.size(); i++) {
            Path path = found.get(i);
            bytes += Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
                    ? path.toFile().length()
                    : 0;
            found.addAll(FileTree.children(path, filter, entries + 2L - found.size()));
            if (found.size() - 1 > entries) {
                throw refusal(top, Numbers.whole(entries) + " files and folders");
            }
            if (bytes > megabytes << 20) {
                throw refusal(top, Numbers.whole(megabytes) + " MB of files");
            }
        }
        return found;
    }

    private static LaunchException refusal(Path top, String limit) {
        return new LaunchException(top + " has more than " + limit + ", which is too much to copy without Git."
                + " If that is not your project, run the command in the project's own folder."
                + " Otherwise commit the project to Git, or move out what the build does not need");
    }
}
