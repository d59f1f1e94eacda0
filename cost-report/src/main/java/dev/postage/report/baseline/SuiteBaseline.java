package dev.postage.report.baseline;

import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.files.OutputFile;
import dev.postage.report.runs.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Stores the costs of tests and listeners in an ordinary {@link BaselineFile}. A test has one entry for its first runs and, if
 * it ran again, one for its later runs; each run counts as a message. The file is {@code NAME.tests}, so that a baseline of
 * scenarios can have the same name.
 */
public final class SuiteBaseline {

    /** Makes Git keep both sides if two branches add lines at the same place. */
    private static final String GIT_ATTRIBUTES = LeadingComments.GENERATED_FILE + "\n*.tests merge=union\n";

    private static final String UNNAMED = "base";

    private final String name;
    private final Path file;

    /** @throws IllegalArgumentException if the name is not {@linkplain Baselines#isName valid} */
    public SuiteBaseline(Baselines folder, String name) {
        this.name = name;
        this.file = folder.file(name).resolveSibling(name + ".tests");
    }

    /** What a first {@link #save} of these complete counts would record, without any file. */
    public static SavedSuite of(SuiteCost suite) {
        return new SuiteUpdate(empty(UNNAMED), suite, Renewal.complete(false).with(suite.outside())).result();
    }

    /**
     * Such content after a change that only the rows of this suite have run.
     *
     * @param kept chooses the earlier entries whose tests still exist
     */
    public static SavedSuite updated(SavedSuite earlier, Predicate<String> kept, SuiteCost suite) {
        SavedCode code = earlier.code()
                .updatedBy(suite.code(), Optional.of(SuiteCost.methodWork(suite.tests())))
                .completedBy(suite.code(), earlier.code(), /* allRan= */ false)
                .with(earlier.code().inventory().resources());
        SavedRows rows = earlier.rows().withOnly(kept).plus(of(suite).rows());
        return new SavedSuite(rows, code, earlier.strict(), earlier.outside());
    }

    private static SavedSuite empty(String name) {
        SavedRows none = new SavedRows(BaselineFile.missing(name), Map.of(), Drift.NONE, Set.of());
        return new SavedSuite(none, SavedCode.NONE, false, Optional.empty());
    }

    /** The text of a file with this content. */
    public static String format(SavedSuite content) {
        return SuiteFileWriter.text(content);
    }

    /**
     * The reverse of {@link #format}.
     *
     * @throws IOException if the text is damaged
     */
    public static SavedSuite parse(String text) throws IOException {
        return BaselineReader.readSuite(UNNAMED, UNNAMED, text);
    }

    /** The baseline's file. */
    public Path file() {
        return file;
    }

    /**
     * Its content; empty if the file does not exist.
     *
     * @throws IOException if it cannot be read or is damaged
     */
    public Optional<SavedSuite> read() throws IOException {
        return Files.exists(file) ? Optional.of(BaselineReader.readSuite(name, file)) : Optional.empty();
    }

    /**
     * The conditions that the file states for all tests, even if it lists none.
     *
     * @throws IOException if it is missing, damaged or cannot be read
     */
    public Fingerprint conditions() throws IOException {
        return BaselineReader.sharedConditions(file);
    }

    /**
     * Checks that {@link #save} can succeed, so that a command can fail before it does any work.
     *
     * @throws IOException if the file could not be written, or if the existing one is damaged or too new
     */
    public void requireWritable() throws IOException {
        OutputFile.requireWithFolder(file);
        read();
    }

    /**
     * Records the tests that ran. The entries of other tests stay if they are comparable, because a build may have
     * run only part of the suite. If all tests ran, the requests that they no longer send are dropped.
     *
     * @throws IOException if the old file is damaged or the new one cannot be written; the old one is then unchanged
     */
    public void save(SuiteCost suite, Renewal renewal) throws IOException {
        Optional<SavedSuite> earlier = read();

        SavedSuite before = earlier.isPresent() ? earlier.get().renamedFor(suite) : empty(name);
        String text = SuiteFileWriter.text(new SuiteUpdate(before, suite, renewal).result());
        if (earlier.isPresent() && content(Files.readString(file)).equals(content(text))) {
            // a checkout or a merge may have changed its line ends or the order of its lines
            return;
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path attributes = file.resolveSibling(".gitattributes");
        // a user who has deleted the attributes does not get them back with each save
        boolean newLayout = earlier.isEmpty() || !Files.readString(file).contains(SuiteFileWriter.VERSION);
        if (newLayout && Files.notExists(attributes, LinkOption.NOFOLLOW_LINKS)) {
            OutputFile.write(attributes, GIT_ATTRIBUTES);
        }
        OutputFile.write(file, (LeadingComments.of(file) + text).replace("\n", lineEnding()));
    }

    private static List<String> content(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .sorted()
                .toList();
    }

    /** If the file was committed with CRLF, any other ending would change every line. */
    private String lineEnding() throws IOException {
        boolean crLf = Files.exists(file)
                && Files.readString(file, StandardCharsets.ISO_8859_1).endsWith("\r\n");
        return crLf ? "\r\n" : "\n";
    }

    /**
     * How many tests {@link #save} would drop, because they did not run now and have other conditions.
     *
     * @throws IOException if the file is damaged
     */
    public long droppedBySaving(SuiteCost suite) throws IOException {
        return read().stream()
                .flatMap(saved -> saved.absentFrom(suite).stream()
                        .filter(SavedSuite::isFirst)
                        .map(entry -> saved.file().scenarios().get(entry).fingerprint())
                        .filter(saved.outdatedBy(suite)))
                .count();
    }
}
