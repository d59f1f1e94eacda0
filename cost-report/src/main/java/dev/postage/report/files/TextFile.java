package dev.postage.report.files;

import dev.postage.codec.input.TextInput;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;

/** Reads a text file that the user named, in UTF-8 or UTF-16 and with any line endings. */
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
     * The text, without a byte-order mark and with line feeds.
     *
     * @throws CharConversionException if it is in another encoding; the message names the file and the line
     * @throws IOException if the file cannot be read or is too large
     */
    public static String read(Path file) throws IOException {
        return text(file, bytes(file));
    }

    /**
     * The content, unpacked if the file's name ends in {@code .gz}.
     *
     * @throws IOException if the file cannot be read, or its content is too large
     */
    public static byte[] bytes(Path file) throws IOException {
        return readAtMost(file, limitMb(System.getenv()));
    }

    /** The text in a file's content, as {@link #read} returns it. */
    public static String text(Path file, byte[] content) throws IOException {
        try (TextInput in = open(new ByteArrayInputStream(content))) {
            return in.text();
        } catch (CharConversionException e) {
            throw new CharConversionException(file + ", " + e.getMessage());
        }
    }

    /** Opens a stream in the encoding of its byte-order mark, or as UTF-8 if it has none. */
    @SuppressWarnings("PreferCharsetOverload") // the stream gives only the name
    public static TextInput open(InputStream in) throws IOException {
        BOMInputStream content = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        return new TextInput(content, Charsets.toCharset(content.getBOMCharsetName(), StandardCharsets.UTF_8));
    }

    static byte[] readAtMost(Path file, int limitMb) throws IOException {
        int limitBytes = limitMb * MB;
        if (Files.size(file) <= limitBytes) {
            // a pipe has no size
            try (InputStream raw = Files.newInputStream(file);
                    InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
                byte[] content = in.readNBytes(limitBytes + 1);
                if (content.length <= limitBytes) {
                    return content;
                }
            } catch (ZipException | EOFException e) {
                throw new IOException(file + " is not a complete gzip file. Copy or pack it again", e);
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
