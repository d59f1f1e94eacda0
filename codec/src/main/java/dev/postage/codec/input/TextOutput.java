package dev.postage.codec.input;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints the answers of a command that has one for each of many messages. */
public final class TextOutput {
    private TextOutput() {}

    /** Prints a line in UTF-8. {@code println} would take several times as long, as it encodes by the character. */
    public static void print(PrintStream out, String line) {
        out.writeBytes(line.concat(System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
    }
}
