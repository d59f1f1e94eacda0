package dev.postage.report.baseline;

import dev.postage.report.files.TextFile;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;

/**
 * Call paths as text, to compare others with later:
 *
 * <pre>
 * call-tree-version 2
 * scenario NAME
 * messages NUMBER
 * unit WORDS
 * jdk WORDS
 * DEPTH INSTRUCTIONS BLOCKS BYTES CLASS NAME DESCRIPTOR
 * end NUMBER
 * </pre>
 *
 * <p>The last line but one is there for each path, behind that of its caller, whose depth is one less; threads begin at 0. The last one tells how
 * many there are. Words are
 * written as in other baselines.
 */
public final class CallTreeFile {
    /** How names of such files end. */
    public static final String ENDING = ".tree";

    static final String VERSION = "call-tree-version 2";

    /** Needs no last line: see {@link StoredTree}. */
    static final String WITHOUT_END = "call-tree-version 1";

    private CallTreeFile() {}

    /** Writes the text; the writer stays open. */
    public static void write(RecordedTree recorded, Writer out) throws IOException {
        out.write(VERSION + "\nscenario " + Token.writtenLast(recorded.scenario()) + "\nmessages " + recorded.messages()
                + "\nunit " + Token.writtenLast(recorded.unit()) + "\njdk " + Token.writtenLast(recorded.jdk()) + "\n");
        var calls = recorded.tree().calls();
        int[] depths = new int[calls.size()];
        for (int i = 0; i < depths.length; i++) {
            var call = calls.get(i);
            depths[i] = call.caller() < 0 ? 0 : depths[call.caller()] + 1;
            out.write(depths[i] + " " + call.self().instructions() + " "
                    + call.self().blocks() + " "
                    + call.self().bytes() + " " + Token.written(call.method().className()) + " "
                    + Token.written(call.method().name()) + " "
                    + Token.written(call.method().descriptor()) + "\n");
        }
        out.write("end " + depths.length + "\n");
    }

    /**
     * Reads such a file.
     *
     * @throws BaselineFormatException if it is damaged or none
     * @throws IOException if it cannot be read
     */
    public static RecordedTree read(Path file) throws IOException {
        return stored(file).recorded();
    }

    /**
     * The same, with whether the file is known to be whole.
     *
     * @throws BaselineFormatException if it is damaged or none
     * @throws IOException if it cannot be read
     */
    public static StoredTree stored(Path file) throws IOException {
        // decoded without a complaint: what is no text is no number or word either
        return new CallTreeReader(file.toString(), TextFile.read(file).split("\n", -1)).read();
    }
}
