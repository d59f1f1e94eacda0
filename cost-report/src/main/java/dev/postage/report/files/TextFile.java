package dev.postage.report.files;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.input.TextInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Reads a text file that the user named, whatever encoding and line endings it was saved with. */
public final class TextFile {
    private static final String LIMIT_VARIABLE = "POSTAGE_MAX_FILE_MB";
    private static final int DEFAULT_LIMIT_MB = 128;

    /** A larger file would not fit into an array. */
    private static final int HIGHEST_LIMIT_MB = 2_000;

    private static final int MB = 1_000_000;

    private TextFile() {}

    /** Turns a file's text into a value. */
    @FunctionalInterface
    public interface Parser<T, E extends Exception> {
        T parse(String text) throws E;
    }

    /**
     * Reads and parses a file.
     *
     * @throws IOException as {@link #read} does, or if the result does not fit into the heap
     * @throws E if the parser throws it
     */
    public static <T, E extends Exception> T parse(Path file, Parser<T, E> parser) throws IOException, E {
        try {
            return parser.parse(read(file));
        } catch (OutOfMemoryError e) {
            throw tooLargeForHeap(file, e);
        }
    }

    /** The error for a file whose content did not fit into the heap. */
    public static IOException tooLargeForHeap(Path file, OutOfMemoryError e) {
        return new IOException(
                "Postage itself ran out of memory while reading " + file + ": if that is the right file, "
                        + OwnHeap.remedy(),
                e);
    }

    /**
     * The text in UTF-8, without a byte-order mark and with line feeds. Bytes that are not text are returned unchanged,
     * so that the caller's parser reports the error.
     *
     * @throws IOException if the file cannot be read or is too large
     */
    public static byte[] bytes(Path file) throws IOException {
        byte[] saved = readAtMost(file, limitMb(System.getenv()));
        try (TextInput in = TextInput.open(new ByteArrayInputStream(saved))) {
            return in.text().getBytes(StandardCharsets.UTF_8);
        } catch (CodecException e) {
            return saved;
        }
    }

    /**
     * The text as a string.
     *
     * @throws IOException if the file cannot be read or decoded, or is too large
     */
    public static String read(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(bytes(file));
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            int line = 1;
            for (int i = 0; i < bytes.position(); i++) {
                line += bytes.get(i) == '\n' ? 1 : 0;
            }
            throw new IOException(file + ", line " + line + ": invalid UTF-8. Save the file as UTF-8", e);
        }
    }

    static byte[] readAtMost(Path file, int limitMb) throws IOException {
        int limitBytes = limitMb * MB;
        if (Files.size(file) <= limitBytes) {
            // a pipe has no size
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(limitBytes + 1);
                if (content.length <= limitBytes) {
                    return content;
                }
            }
        }
        throw new IOException(file + " is larger than the limit of " + limitMb + " MB. If it is the right file, set "
                + LIMIT_VARIABLE + " to a higher limit");
    }

    static int limitMb(Map<String, String> environment) throws IOException {
        String limit = environment.getOrDefault(LIMIT_VARIABLE, "");
        if (limit.isEmpty()) {
            return DEFAULT_LIMIT_MB;
        }
        if (!limit.matches("[1-9]\\d{0,3}") || Integer.parseInt(limit) > HIGHEST_LIMIT_MB) {
            throw new IOException(
                    LIMIT_VARIABLE + " is '" + limit + "'. Set it to a number from 1 to " + HIGHEST_LIMIT_MB);
        }
        return Integer.parseInt(limit);
    }
}
