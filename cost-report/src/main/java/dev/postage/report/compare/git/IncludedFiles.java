package dev.postage.report.compare.git;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The untracked files that every checkout gets from the user's working tree.
 *
 * @param paths relative to the root; a nested repository or a link to a folder is one path
 */
public record IncludedFiles(Path root, Set<Path> paths) {
    /** Both sides must be built with the same tool. */
    private static final List<String> WRAPPERS =
            List.of("mvnw", "mvnw.cmd", ".mvn/wrapper", "gradlew", "gradlew.bat", "gradle/wrapper");

    /** A larger file holds data rather than settings. */
    private static final long MAX_SETTINGS_BYTES = 64 << 10;

    /** Lists the untracked files below a folder that match one of the globs, or are in a folder that does. */
    interface Finder {
        List<Path> find(Path folder, List<String> globs) throws LaunchException, InterruptedException;
    }

    /**
     * Finds the build's wrappers, and what the patterns match.
     *
     * @param directory the folder that the patterns are relative to
     * @throws UsageException if one matches nothing
     */
    static IncludedFiles find(Finder finder, Path directory, Path root, List<String> patterns)
            throws LaunchException, InterruptedException {
        Set<Path> paths = new TreeSet<>();
        for (Path folder = directory; folder != null && folder.startsWith(root); folder = folder.getParent()) {
            paths.addAll(matches(finder.find(folder, WRAPPERS), root));
        }
        for (String pattern : patterns) {
            // Git only finds the files of a submodule if it runs there
            String glob = pattern.replace(File.separatorChar, '/').replaceFirst("/$", "");
            int start = glob.split("[*?\\[]", -1)[0].lastIndexOf('/') + 1;
            Path folder = directory.resolve(glob.substring(0, start)).normalize();
            List<Path> found = !glob.isEmpty() && folder.startsWith(root) && Files.isDirectory(folder)
                    ? matches(finder.find(folder, List.of(glob.substring(start))), root)
                    : List.of();
            if (found.isEmpty()) {
                throw new UsageException("--include '" + pattern + "' matches no ignored or untracked file in this"
                        + " project. Give a path or glob relative to the current folder");
            }
            paths.addAll(found);
        }
        return new IncludedFiles(root, paths);
    }

    private static List<Path> matches(List<Path> found, Path root) {
        return found.stream().filter(Files::exists).map(root::relativize).toList();
    }

    /** A commit keeps its own version of a file. Links are followed, so that a build cannot write through them. */
    void copyTo(Path checkout) throws LaunchException {
        for (Path path : paths) {
            try {
                if (!Files.exists(checkout.resolve(path))) {
                    // a link that leads nowhere from here
                    Files.deleteIfExists(checkout.resolve(path));
                    FileTree.copy(root.resolve(path).toRealPath(), checkout.resolve(path));
                }
            } catch (IOException e) {
                throw new LaunchException("cannot copy " + path + " into the checkout: " + e.getMessage());
            }
        }
    }

    /** Names the links that work in the user's folder, but not in a checkout. */
    Optional<String> brokenLinks(Path checkout) {
        return FileTree.entries(checkout, path -> !path.endsWith(".git")).stream()
                .filter(Files::notExists)
                .map(checkout::relativize)
                .filter(link -> Files.exists(root.resolve(link)))
                .map(Path::toString)
                .reduce((first, second) -> first + ", " + second)
                .map(links -> "These links lead to files that were not copied: " + links
                        + ". If the build needs them, --include an untracked link or an ignored target");
    }

    /** Files are often ignored because they hold credentials. */
    public void addTo(Secrets secrets) throws IOException {
        for (Path path : paths) {
            for (Path file : FileTree.entries(root.resolve(path).toRealPath(), _ -> true)) {
                if (Files.isRegularFile(file) && Files.size(file) <= MAX_SETTINGS_BYTES) {
                    secrets.addCredentials(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                }
            }
        }
    }

    boolean contains(Path file) {
        return paths.contains(root.relativize(file));
    }

    String digest() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path path : paths) {
            all.append(path).append(FileTree.digest(root.resolve(path).toRealPath()));
        }
        return all.toString();
    }
}
