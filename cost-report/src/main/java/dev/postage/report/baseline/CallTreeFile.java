package dev.postage.report.baseline;

import static dev.postage.report.baseline.syntax.Escapes.escapeLast;

import dev.postage.report.baseline.legacy.LegacyCallTrees;
import dev.postage.report.baseline.syntax.SyntaxException;
import dev.postage.report.cost.MetricId;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.CallTree.Call;
import dev.postage.report.runs.TimeEstimate;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file that keeps a call tree for later comparisons:
 *
 * <pre>
 * call-tree-version 4
 * columns instructions blocks bytes
 * scenario NAME
 * messages NUMBER
 * unit TEXT
 * jdk TEXT
 * packages NAME ...
 * metrics NAME ...
 * prices DIGEST
 * DEPTH INSTRUCTIONS BLOCKS BYTES CLASS NAME DESCRIPTOR NAME=NUMBER ...
 * end NUMBER
 * </pre>
 *
 * <p>Each call path has one line, after that of its caller, whose depth is one less; a thread begins at depth 0. Counts
 * are totals of all messages, without callees. The line {@code packages} names the program's own code, if that is
 * known. The line {@code metrics} and the named numbers are optional too, see {@link Columns}. The last line holds the
 * number of paths.
 *
 * <p>A tree with an estimate of time names the {@code prices} behind it. Paths keep no quantities of work, so a release with other
 * prices reads the tree without its time.
 */
public final class CallTreeFile {
    /** The file name extension. */
    public static final String ENDING = ".tree";

    static final String VERSION = "call-tree-version 4";

    private CallTreeFile() {}

    /** Replaces a file, but keeps the comments at its top. */
    public static void save(RecordedTree recorded, Path file) throws IOException {
        String comments = LeadingComments.of(file);
        OutputFile.write(file, out -> write(recorded, out.append(comments)));
    }

    /** Writes the text; the writer stays open. */
    public static void write(RecordedTree recorded, Writer out) throws IOException {
        Columns columns = Columns.STANDARD.measuring(recorded.metrics());
        out.write(Header.text(VERSION));
        out.write("scenario " + escapeLast(recorded.scenario()) + "\nmessages " + recorded.messages() + "\n");
        out.write("unit " + escapeLast(recorded.unit()) + "\njdk " + escapeLast(recorded.jdk()) + "\n");
        if (!recorded.packages().isEmpty()) {
            out.write("packages " + escapeLast(recorded.packages()) + "\n");
        }
        if (!columns.named().isEmpty()) {
            out.write("metrics " + String.join(" ", columns.names()) + "\n");
        }
        if (recorded.metrics().contains(MetricId.time())) {
            out.write("prices " + TimeEstimate.pricesId() + "\n");
        }
        List<Call> calls = recorded.tree().calls();
        int[] depths = new int[calls.size()];
        for (int i = 0; i < depths.length; i++) {
            Call call = calls.get(i);
            depths[i] = call.caller() < 0 ? 0 : depths[call.caller()] + 1;
            out.write(depths[i] + " " + columns.formatPositional(call.self(), 1) + " "
                    + BaselineWriter.names(call.method()) + columns.formatNamed(call.self(), 1) + "\n");
        }
        out.write("end " + depths.length + "\n");
    }

    /**
     * Checks that a tree can be saved in this file. It may replace a damaged tree, but not one of a newer release.
     *
     * @throws BaselineFormatException if the file has a version or metric that this release does not know
     * @throws IOException if it could not be written
     */
    public static void requireWritable(Path file) throws IOException {
        OutputFile.requireWithFolder(file);
        try {
            if (Files.isRegularFile(file)) {
                stored(file);
            }
        } catch (IOException e) {
            if (e.getCause() instanceof SyntaxException syntax && syntax.isUnsupported()) {
                throw e;
            }
        }
    }

    /**
     * Reads a file of any version.
     *
     * @throws BaselineFormatException if it is damaged, not a call tree, or too new for this release
     * @throws IOException if it cannot be read
     */
    public static StoredTree stored(Path file) throws IOException {
        return TextFile.parse(file, text -> stored(file, text));
    }

    /**
     * Parses the text of a file of any version.
     *
     * @throws BaselineFormatException as above
     */
    public static StoredTree stored(Path file, String text) throws BaselineFormatException {
        try {
            LegacyCallTrees.Upgraded upgraded = LegacyCallTrees.upgrade(text);
            CallTreeReader reader = new CallTreeReader(upgraded.lines());
            RecordedTree tree = reader.read();
            return new StoredTree(file.toString(), reader.lastPathLine(), tree, upgraded.ended());
        } catch (SyntaxException e) {
            throw new BaselineFormatException(file.toString(), e);
        }
    }
}
