package dev.postage.codec.input;

import dev.postage.codec.bytes.CodecException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Text as editors, shells and git save it: in UTF-8 or UTF-16, with a byte-order mark or without one, with the line ends of any
 * system and a last line that may have none. For one thread.
 *
 * <pre>{@code
 * try (TextInput in = TextInput.open(Files.newInputStream(file))) {
 *     String text = in.text();
 * }
 * }</pre>
 */
public final class TextInput implements Closeable {
    private static final String MARK = "\ufeff";
    private static final int BEGIN = 4;

    /** Has a character for each byte of UTF-8, so that what is wrong in one line does not keep the others from being read. */
    private final BufferedReader lines;

    private TextInput(InputStream utf8) {
        lines = new BufferedReader(new InputStreamReader(utf8, StandardCharsets.ISO_8859_1));
    }

    /**
     * Finds out how a text is encoded. It is read as it is asked for, but one in UTF-16 at once.
     *
     * @param in closed with the text
     * @throws CodecException if the text begins as UTF-16 and is none
     */
    public static TextInput open(InputStream in) throws IOException, CodecException {
        BufferedInputStream buffered = new BufferedInputStream(in);
        buffered.mark(BEGIN);
        byte[] begin = buffered.readNBytes(BEGIN);
        buffered.reset();
        Charset charset = charset(begin);
        if (charset.equals(StandardCharsets.UTF_8)) {
            return new TextInput(buffered);
        }
        try (buffered) {
            String text = decode(buffered.readAllBytes(), charset);
            return new TextInput(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** UTF-16 has a mark, or zeros beside the first characters, which are ASCII in every format that is read here. */
    private static Charset charset(byte[] begin) {
        String zeros = new String(begin, StandardCharsets.ISO_8859_1).replaceAll("[^\0\u00fe\u00ff]", "a");
        if (zeros.startsWith("\u00fe\u00ff") || zeros.equals("\0a\0a")) {
            return StandardCharsets.UTF_16BE;
        }
        return zeros.startsWith("\u00ff\u00fe") || zeros.equals("a\0a\0")
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    /**
     * The next line without its end, or nothing after the last one.
     *
     * @throws CodecException if it is not UTF-8, with the offset in the line; the line after it can be read all the same
     */
    public Optional<String> line() throws IOException, CodecException {
        String line = lines.readLine();
        return line == null ? Optional.empty() : Optional.of(text(line));
    }

    /**
     * All that has not been read yet, in which each line ends with {@code \n}.
     *
     * @throws CodecException if it is not UTF-8, with the offset in what had not been read
     */
    public String text() throws IOException, CodecException {
        StringWriter rest = new StringWriter();
        lines.transferTo(rest);
        return text(rest.toString()).replace("\r\n", "\n").replace('\r', '\n');
    }

    private static String text(String bytes) throws CodecException {
        String text = decode(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        // also where files with a mark were put together
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    /** Strict, because another character in the place of a damaged one would become part of a message. */
    private static String decode(byte[] bytes, Charset charset) throws CodecException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CharsetDecoder decoder = charset.newDecoder();
        CoderResult result = decoder.decode(in, text, true);
        if (result.isError()) {
            String found = String.format("the byte %02x", bytes[in.position()]);
            throw new CodecException(in.position(), charset.name(), found);
        }
        return text.flip().toString();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
