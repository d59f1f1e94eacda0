package dev.postage.report.baseline;

import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of baseline files, one text file per name, made to be reviewed. Each is replaced as a whole or not at all. What
 * {@link DetailFiles} keeps beside them is for comparisons on the same machine.
 */
public final class Baselines {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private final Path folder;

    /**
     * @param folder where the files are; made when the first one is written
     */
    public Baselines(Path folder) {
        this.folder = folder;
    }

    /** The folder {@code baselines} next to a configuration file. */
    public static Baselines nextTo(Path configuration) {
        return new Baselines(configuration.resolveSibling("baselines"));
    }

    /** Whether a baseline may bear this name: a letter or digit, then letters, digits, dot, dash and underscore. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Where the baseline of this name is kept.
     *
     * @throws IllegalArgumentException if {@link #isName} says no
     */
    public Path file(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "baseline name '" + name
                            + "' found, expected a letter or digit, then at most 99 letters, digits, dots, dashes and underscores");
        }
        return folder.resolve(name + ".txt");
    }

    /**
     * Where the call paths of a scenario are kept for the baseline of this name. A name that no file may have on every
     * system is told apart from others like it by its hash.
     *
     * @throws IllegalArgumentException if {@link #isName} says no to the first
     */
    public Path treeFile(String name, String scenario) {
        String plain = plain(scenario);
        return treeFileOf(
                name, plain.equals(scenario) ? plain : plain + "-" + Integer.toHexString(scenario.hashCode()));
    }

    /**
     * The call paths of a scenario that were saved for the baseline of this name; empty when there are none.
     *
     * @throws IOException if they cannot be read
     * @throws IllegalArgumentException if {@link #isName} says no to the first
     */
    public Optional<RecordedTree> tree(String name, String scenario) throws IOException {
        return storedTree(name, scenario).map(StoredTree::recorded);
    }

    /** The same, with whether their file is known to be whole. */
    public Optional<StoredTree> storedTree(String name, String scenario) throws IOException {
        // without the hash several scenarios once shared a file
        for (Path file : List.of(treeFile(name, scenario), treeFileOf(name, plain(scenario)))) {
            if (Files.exists(file)) {
                StoredTree tree = CallTreeFile.stored(file);
                if (tree.recorded().scenario().equals(scenario)) {
                    return Optional.of(tree);
                }
            }
        }
        return Optional.empty();
    }

    private Path treeFileOf(String name, String scenario) {
        String file = file(name).getFileName().toString().replaceFirst("txt$", "");
        return folder.resolve(file + scenario + CallTreeFile.ENDING);
    }

    private static String plain(String scenario) {
        return scenario.replaceAll("[^A-Za-z0-9._-]", "_");
    }

    /**
     * Reads a baseline. A missing file is no error here: it gives content that does not exist and knows no scenario.
     *
     * @throws BaselineFormatException if the file is damaged or no baseline
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if {@link #isName} says no
     */
    public BaselineFile read(String name) throws IOException {
        Path file = file(name);
        try {
            BaselineFile kept = new BaselineReader(name, file.toString()).read(TextFile.octets(file));
            return new DetailFiles(folder).completed(kept);
        } catch (NoSuchFileException e) {
            return BaselineFile.missing(name);
        }
    }

    /**
     * The names of all baselines, sorted.
     *
     * @throws IOException if the folder cannot be listed
     */
    public List<String> names() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".txt"))
                    .map(name -> name.replaceFirst("\\.txt$", ""))
                    .filter(Baselines::isName)
                    .sorted()
                    .toList();
        }
    }

    /**
     * Deletes a baseline, if it exists.
     *
     * @throws IOException if it cannot be deleted
     * @throws IllegalArgumentException if {@link #isName} says no
     */
    public void delete(String name) throws IOException {
        Files.deleteIfExists(file(name));
        new DetailFiles(folder).write(BaselineFile.missing(name));
    }

    /**
     * To be asked before a baseline of this name is measured.
     *
     * @throws IOException if it could not be written
     * @throws IllegalArgumentException if {@link #isName} says no
     */
    public void requireWritable(String name) throws IOException {
        OutputFile.requireWithFolder(file(name));
    }

    /**
     * Writes a baseline in the place of the one of the same name; readers see the old or the new one, never a part.
     *
     * @return the file written
     * @throws IOException if it cannot be written; the old file is then untouched
     * @throws IllegalArgumentException if {@link #isName} says no
     */
    public Path write(BaselineFile baseline) throws IOException {
        Path file = file(baseline.name());
        Files.createDirectories(folder);
        OutputFile.write(file, OutlineWriter.text(baseline));
        new DetailFiles(folder).write(baseline);
        return file;
    }
}
