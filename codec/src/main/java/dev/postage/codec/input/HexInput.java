package dev.postage.codec.input;

import dev.postage.codec.bytes.CodecException;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads messages in hex, as people paste them: one per line in any form that {@link HexDigits} accepts, or spread over
 * several lines as a C array or a dump from xxd, hexdump, Wireshark or a similar tool. Blank lines and comments are
 * skipped.
 */
public final class HexInput {
    /** Comments, what Netty and PowerShell write above a dump, and what xxd writes after an array. */
    private static final Pattern NOTHING = Pattern.compile("[\\s+|-]*|\\s*(#|//|Path:|Label:|Offset Bytes).*"
            + "|[\\s|]*0+\\s+0*1\\s+0*2\\s+0*3\\s+0*4\\s.*|unsigned int \\w+ = \\d+;");

    private static final Pattern DECLARATION = Pattern.compile("[^{}]*\\{([^{}]*)}.*");

    private static final String ANSWER = "hex ";

    private final TextInput lines;
    /** A line that has been read and belongs to the next message. */
    private Optional<String> ahead = Optional.empty();

    private boolean passed;

    /**
     * @param lines the input, which this class does not close
     */
    public HexInput(TextInput lines) {
        this.lines = lines;
    }

    /**
     * Returns the bytes of the next message, or empty at the end of the input.
     *
     * @throws CodecException if the message is not valid hex; later messages can still be read
     */
    public Optional<byte[]> next() throws IOException, CodecException {
        Optional<String> line = line();
        // the usual form of a long input needs none of the patterns
        Optional<byte[]> plain = line.flatMap(HexDigits::ofPairs);
        if (plain.isPresent()) {
            return plain;
        }
        while (line.isPresent() && NOTHING.matcher(line.get()).matches()) {
            passed = true;
            line = line();
        }
        if (line.isEmpty()) {
            return Optional.empty();
        }
        HexDump dump = new HexDump();
        if (!dump.takes(line.get())) {
            // as 'postage amqp' prints a message that it has changed
            String digits = line.get().startsWith(ANSWER) ? line.get().substring(ANSWER.length()) : line.get();
            return Optional.of(HexDigits.octets(array(digits)));
        }
        do {
            line = line();
        } while (line.isPresent() && dump.takes(line.get()));
        ahead = line;
        return Optional.of(dump.octets());
    }

    /**
     * Whether any lines were skipped. If no message was found either, the input is probably not what the user meant.
     */
    public boolean passed() {
        return passed;
    }

    private Optional<String> line() throws IOException, CodecException {
        if (ahead.isPresent()) {
            Optional<String> next = ahead;
            ahead = Optional.empty();
            return next;
        }
        try {
            return lines.line();
        } catch (CodecException e) {
            throw new CodecException(e.offset() / 2, "hex digits", e.found());
        }
    }

    /** The line, with those on which an array that begins there goes on; of a declaration what stands in braces. */
    private String array(String first) throws IOException, CodecException {
        StringBuilder array = new StringBuilder(first.strip());
        boolean inBraces = first.indexOf('{') >= 0;
        Optional<String> line = Optional.of(first.strip());
        while (line.isPresent()
                && (inBraces ? line.get().indexOf('}') < 0 : line.get().endsWith(","))) {
            line = line().map(String::strip);
            line.ifPresent(more -> array.append(' ').append(more));
        }
        String code = withoutComments(array.toString());
        if (code.indexOf('{') < 0) {
            return code;
        }
        Matcher declaration = DECLARATION.matcher(code);
        return declaration.matches() ? declaration.group(1) : code;
    }

    /** A regular expression would search the rest of the text again for each comment that is not closed. */
    private static String withoutComments(String text) {
        StringBuilder code = new StringBuilder();
        int from = 0;
        while (true) {
            int open = text.indexOf("/*", from);
            int close = open < 0 ? -1 : text.indexOf("*/", open + 2);
            if (close < 0) {
                return code.append(text, from, text.length()).toString();
            }
            code.append(text, from, open);
            from = close + 2;
        }
    }
}
