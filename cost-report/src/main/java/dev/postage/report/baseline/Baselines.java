package dev.postage.report.baseline;

import dev.postage.report.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder of baseline files, one for each name. A file is replaced atomically. It summarizes libraries by package, and
 * {@link DetailFiles} keeps the rest for comparisons on the same machine.
 */
public final class Baselines {
    /** The baseline that is saved and used if the user names none. */
    public static final String USUAL_NAME = "main";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private final Path folder;

    /**
     * @param folder where the files are; created when the first one is written
     */
    public Baselines(Path folder) {
        this.folder = folder;
    }

    /** The folder {@code baselines} next to a configuration file. */
    public static Baselines nextTo(Path configuration) {
        return new Baselines(configuration.resolveSibling("baselines"));
    }

    /** Whether a baseline may have this name: a letter or digit, then letters, digits, dot, dash and underscore. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Where the baseline of this name is kept.
     *
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public Path file(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid baseline name '" + name
                    + "': use a letter or digit, then at most 99 letters, digits, dots, dashes and underscores");
        }
        return folder.resolve(name + ".txt");
    }

    /**
     * Where the call paths of a scenario are kept for the baseline of this name. Characters that some file systems
     * refuse are replaced, and a hash keeps such names unique.
     *
     * @throws IllegalArgumentException if the baseline's name is {@linkplain #isName invalid}
     */
    public Path treeFile(String name, String scenario) {
        return treeFileOf(name, fileName(scenario));
    }

    /**
     * The call paths of a scenario that were saved for the baseline of this name; empty when there are none.
     *
     * @throws IOException if they cannot be read
     * @throws IllegalArgumentException if the baseline's name is {@linkplain #isName invalid}
     */
    public Optional<StoredTree> storedTree(String name, String scenario) throws IOException {
        // earlier releases left out the hash, so several scenarios could share a file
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

    /** The part of a file's name that stands for a scenario. */
    public static String fileName(String scenario) {
        String plain = plain(scenario);
        return plain.equals(scenario) ? plain : plain + "-" + Integer.toHexString(scenario.hashCode());
    }

    /**
     * The folder for the files that go with the baseline of this name: its single messages and accepted costs.
     *
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public Path folderOf(String name) {
        return folder.resolve(file(name).getFileName().toString().replaceFirst("txt$", "d"));
    }

    /**
     * Reads a baseline. A missing file is not an error; see {@link BaselineFile#exists}.
     *
     * @throws BaselineFormatException if the file is damaged, not a baseline, or too new for this release
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public BaselineFile read(String name) throws IOException {
        Path file = file(name);
        try {
            SortedMap<String, Recorded> entries = new MessageFiles(folderOf(name)).complete(BaselineReader.read(file));
            return new BaselineFile(name, true, new DetailFiles(folder).complete(name, entries));
        } catch (NoSuchFileException _) {
            return BaselineFile.missing(name);
        }
    }

    /**
     * The names of all baselines, sorted.
     *
     * @throws IOException if the folder cannot be listed
     */
    public List<String> names() throws IOException {
        return names(".txt");
    }

    /**
     * The names of all baselines of test suites, sorted.
     *
     * @throws IOException if the folder cannot be listed
     */
    public List<String> suiteNames() throws IOException {
        return names(".tests");
    }

    private List<String> names(String ending) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ending))
                    .map(name -> name.substring(0, name.length() - ending.length()))
                    .filter(Baselines::isName)
                    .sorted()
                    .toList();
        }
    }

    /**
     * The names of the baselines that have an entry for one of these scenarios or services, sorted.
     *
     * @throws IOException if one cannot be read
     */
    public List<String> namesWith(List<String> scenarios) throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : names()) {
            BaselineFile file = read(name);
            if (!Collections.disjoint(file.scenarios().keySet(), scenarios)
                    || file.serviceRows().stream().anyMatch(row -> scenarios.contains(row.service()))) {
                found.add(name);
            }
        }
        return found;
    }

    /**
     * Deletes a baseline, if it exists.
     *
     * @throws IOException if it cannot be deleted
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public void delete(String name) throws IOException {
        Files.deleteIfExists(file(name));
        new DetailFiles(folder).write(name, new TreeMap<>());
    }

    /**
     * Checks that the baseline can be written, so that a command can fail before it measures.
     *
     * @throws BaselineFormatException if the existing file, whose other entries must be kept, is damaged or too new
     * @throws IOException if it could not be written
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public void requireWritable(String name) throws IOException {
        OutputFile.requireWithFolder(file(name));
        read(name);
    }

    /**
     * Replaces the baseline of the same name, in the current format. Readers see the old or the new file, never a part.
     *
     * @return the file written
     * @throws IOException if it cannot be written; the old file is then untouched
     * @throws IllegalArgumentException if the name is {@linkplain #isName invalid}
     */
    public Path write(BaselineFile baseline) throws IOException {
        Path file = file(baseline.name());
        Files.createDirectories(folder);
        MessageFiles messages = new MessageFiles(folderOf(baseline.name()));
        SortedMap<String, Recorded> stored = messages.complete(BaselineReader.readOrEmpty(file));
        SortedMap<String, Recorded> entries = new TreeMap<>(baseline.scenarios());
        // an untouched entry may list every method, and summarising it would lose what it holds
        entries.replaceAll((scenario, entry) -> entry.equals(stored.get(scenario)) ? entry : PackageSummary.of(entry));
        OutputFile.write(file, LeadingComments.of(file) + BaselineWriter.text(entries));
        messages.write(entries, stored);
        new DetailFiles(folder).write(baseline.name(), baseline.scenarios());
        return file;
    }
}
