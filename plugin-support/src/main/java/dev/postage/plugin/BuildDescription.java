package dev.postage.plugin;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells {@code postage read} where a module's classes and test resources are. All paths are absolute, and need not
 * exist.
 *
 * @param output where the build writes, such as {@code target}
 * @param otherClasses class folders that the build declares as neither main code nor tests
 * @param testResources source folders, not the build's copies of them
 */
public record BuildDescription(
        File module,
        File output,
        Collection<File> mainClasses,
        Collection<File> testClasses,
        Collection<File> otherClasses,
        Collection<File> testResources) {
    private static final String FILE = "build-folders.tsv";
    private static final Pattern HEAD = Pattern.compile("module\t[^\n]*\noutput\t");

    /**
     * Writes the description beside the counts. Its paths are relative, so it can come from another machine's cache.
     *
     * @throws PostageException if it cannot be written, or a user's file has its name
     */
    public void writeTo(CountsFolder counts) throws PostageException {
        Path folder = ScenarioCommands.create(counts.path());
        List<String> lines = new ArrayList<>();
        lines.addAll(rows(folder, "module", List.of(module)));
        lines.addAll(rows(folder, "output", List.of(output)));
        lines.addAll(rows(folder, "main-classes", mainClasses));
        lines.addAll(rows(folder, "test-classes", testClasses));
        lines.addAll(rows(folder, "other-classes", otherClasses));
        lines.addAll(rows(folder, "test-resources", testResources));
        try {
            requireOwn(folder.resolve(FILE));
            Files.write(folder.resolve(FILE), lines);
        } catch (IOException e) {
            throw new PostageException("Could not write " + folder.resolve(FILE) + ": " + e, e);
        }
    }

    private static void requireOwn(Path file) throws IOException, PostageException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (!text.isEmpty() && !HEAD.matcher(text).lookingAt()) {
            throw new PostageException(file + " exists, and Postage did not write it. Move it to another folder.");
        }
    }

    private static List<String> rows(Path folder, String key, Collection<File> values) {
        return values.stream()
                .map(File::toPath)
                .map(path -> folder.getRoot().equals(path.getRoot()) ? folder.relativize(path) : path)
                .map(path -> key + "\t" + path.toString().replace(File.separatorChar, '/'))
                .distinct()
                .toList();
    }
}
