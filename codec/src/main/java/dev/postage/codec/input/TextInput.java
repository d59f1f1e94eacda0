package dev.postage.codec.input;

import dev.postage.codec.bytes.CodecException;
import java.io.BufferedReader;
import java.io.CharConversionException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads text with any line endings, and reports where it has bytes that are not text. Not thread-safe. */
public final class TextInput implements Closeable {
    /** Marks the place of invalid bytes. No format that is read here allows this character, unlike U+FFFD. */
    private static final String INVALID = "\0";

    private final BufferedReader lines;
    private final Charset charset;

    /** Chooses the encoding of a stream. The caller of a command supplies it, because the codec uses no library. */
    @FunctionalInterface
    public interface Opener {
        TextInput open(InputStream in) throws IOException;
    }

    /**
     * @param in the stream, which is closed with this object
     */
    public TextInput(InputStream in, Charset charset) {
        CharsetDecoder decoder =
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID);
        this.lines = new BufferedReader(new InputStreamReader(in, decoder));
        this.charset = charset;
    }

    /** Opens a stream of UTF-8. */
    public static TextInput utf8(InputStream in) {
        return new TextInput(in, StandardCharsets.UTF_8);
    }

    /**
     * Returns the next line without its line ending, or empty at the end of the input.
     *
     * @throws CodecException if the line is not text, with the offset in characters; later lines can still be read
     */
    public Optional<String> line() throws IOException, CodecException {
        String line = lines.readLine();
        if (line != null && line.contains(INVALID)) {
            throw new CodecException(line.indexOf(INVALID), charset + " text", "another encoding or binary data");
        }
        return Optional.ofNullable(line);
    }

    /**
     * Returns the rest of the text, with each line ending in {@code \n}.
     *
     * @throws CharConversionException if it is not text; the message starts with the line
     */
    public String text() throws IOException {
        StringWriter rest = new StringWriter();
        lines.transferTo(rest);
        String text = rest.toString().replace("\r\n", "\n").replace('\r', '\n');
        int invalid = text.indexOf(INVALID);
        if (invalid >= 0) {
            long line = text.substring(0, invalid + 1).lines().count();
            throw new CharConversionException(
                    "line " + line + ": this is not valid " + charset + ". Save the file as UTF-8");
        }
        return text;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
