package dev.postage.report.compare.git;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A private copy of the user's project as it is now. If no commit has the project, all of its files are {@link
 * NewFiles}.
 *
 * @param root the top folder of the copy; that of the included files is the original
 */
public record ProjectCopy(Path root, IncludedFiles included) {
    /** The files that mark the folder of a Maven or Gradle project. */
    public static final List<String> BUILD_FILES =
            List.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

    private static final int MAX_NAMED = 3;

    /**
     * Copies the project into a scratch folder that has no copy yet. All paths must be real ones.
     *
     * @param top the top folder of the build that the user's directory is in
     * @param patterns the patterns of {@code --include}
     * @param notes is told what the copy lacks
     * @throws LaunchException if no commit has the project and it exceeds the {@link CopyLimit}, or Git fails
     */
    public static ProjectCopy of(
            Path directory, Path top, List<String> patterns, Path scratch, Cleanup cleanup, Consumer<String> notes)
            throws LaunchException, IOException, InterruptedException {
        Set<String> ignored = new HashSet<>();
        Optional<WorkingCopy> committed = Optional.empty();
        try {
            WorkingCopy found = new WorkingCopy(directory, Files.createTempDirectory(scratch, "git"), cleanup);
            if (found.hasCommittedFiles(top)) {
                committed = Optional.of(found);
            } else {
                ignored.addAll(found.ignored(top));
            }
        } catch (LaunchException e) {
            if (Git.belongsToStranger(directory)) {
                throw e;
            }
            if (FileTree.nearestWith(".git", directory).isPresent()) {
                notes.accept("copying ignored files too, because " + e.getMessage());
            }
        }
        Path name = committed.map(WorkingCopy::root).orElse(top).getFileName();
        Path root = Files.createDirectories(scratch.resolve("checkout")).resolve(Objects.toString(name, "project"));
        if (committed.isPresent()) {
            // builds often ask Git for their version, so a clone suits them best
            WorkingCopy repository = committed.get();
            repository.include(patterns);
            repository.checkOut(repository.snapshot(List.of(scratch), notes), root);
            repository.missingFiles().ifPresent(notes);
            return new ProjectCopy(root, repository.included());
        }
        List<Path> files = CopyLimit.DEFAULT.list(top, path -> !path.equals(scratch) && isSource(top, path, ignored));
        ProjectCopy copy = new ProjectCopy(root, IncludedFiles.find(ProjectCopy::matching, directory, top, patterns));
        copy.fill(files, notes);
        return copy;
    }

    /**
     * Finds the files that match some patterns. As in Git, an asterisk also matches a slash, and braces have no
     * meaning.
     */
    private static List<Path> matching(Path folder, List<String> globs) {
        List<Path> found = new ArrayList<>();
        for (String glob : globs) {
            if (glob.matches("([^\\[]|\\[[^]/]+])*") && glob.matches(".*[*?\\[].*")) {
                String pattern = glob.replaceAll("[{}]", "\\\\$0").replaceAll("[*]+", "**");
                PathMatcher matcher = folder.getFileSystem().getPathMatcher("glob:" + pattern);
                FileTree.entries(folder, _ -> true).stream()
                        .filter(path -> matcher.matches(folder.relativize(path)))
                        .forEach(found::add);
            } else if (!glob.equals("..")) {
                found.addAll(FileTree.entries(folder.resolve(glob), _ -> true));
            }
        }
        found.removeIf(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
        return found;
    }

    private static boolean isSource(Path top, Path path, Set<String> ignored) {
        String name = FileTree.withSlashes(top.relativize(path));
        boolean output = Files.isDirectory(path)
                && NewFiles.buildOutput(top, name + "/", "").isPresent();
        return !output
                && (!path.endsWith(".git") || name.contains("/resources/"))
                && !ignored.contains(name)
                && !ignored.contains(name + "/");
    }

    private void fill(List<Path> files, Consumer<String> notes) throws LaunchException, IOException {
        included.copyTo(root);
        List<String> unreadable = new ArrayList<>();
        for (Path file : files) {
            Path path = included.root().relativize(file);
            if (!Files.isReadable(file) && !Files.isSymbolicLink(file)) {
                unreadable.add(path.toString());
            } else if (Files.notExists(root.resolve(path))) {
                FileTree.copyEntry(file, root.resolve(path), LinkOption.NOFOLLOW_LINKS);
            }
        }
        if (!unreadable.isEmpty()) {
            notes.accept("leaving out what cannot be read: " + PlainText.abridged(unreadable, ", ", MAX_NAMED, "path"));
        }
        included.brokenLinks(root).ifPresent(notes);
    }
}
