package dev.postage.codec.input;

import dev.postage.codec.bytes.CodecException;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Octets in hex as people copy them: one message on a line, in any form that {@link HexDigits} reads, or over several lines as an
 * array of C or as a dump of xxd, hexdump, Wireshark and their like. Blank lines and comments are skipped.
 */
public final class HexInput {
    /** Comments, what Netty and PowerShell write above a dump, and what xxd writes after an array. */
    private static final Pattern NOTHING = Pattern.compile("[\\s+|-]*|\\s*(#|//|Path:|Label:|Offset Bytes).*"
            + "|[\\s|]*0+\\s+0*1\\s+0*2\\s+0*3\\s+0*4\\s.*|unsigned int \\w+ = \\d+;");

    private static final String ANSWER = "hex ";

    private final TextInput lines;
    /** A line that has been read and belongs to the next message. */
    private Optional<String> ahead = Optional.empty();

    private boolean passed;

    /** @param lines what is read from; stays open */
    public HexInput(TextInput lines) {
        this.lines = lines;
    }

    /**
     * The octets of the next message, or nothing after the last one.
     *
     * @throws CodecException if they are not in hex; the message after them can be read all the same
     */
    public Optional<byte[]> next() throws IOException, CodecException {
        Optional<String> line = line();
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

    /** Whether lines were skipped: who finds no message among them has not been given what was meant. */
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
        return withoutComments(array.toString()).replaceFirst("^[^{}]*\\{([^{}]*)}.*$", "$1");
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
