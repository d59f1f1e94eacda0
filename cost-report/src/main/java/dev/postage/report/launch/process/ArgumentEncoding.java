package dev.postage.report.launch.process;

import java.io.File;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Checks that a command survives the trip to the child. The JVM encodes arguments and variables in the locale's
 * charset, and silently replaces any character that it lacks with a question mark.
 */
final class ArgumentEncoding {
    private static final char LOST = '\uFFFD';

    private ArgumentEncoding() {}

    /**
     * Checks that every argument and variable can be encoded.
     *
     * @throws ProcessException if a character would be lost
     */
    static void requireEncodable(Command command) throws ProcessException {
        if (File.separatorChar == '/') {
            requireEncodable(command, charset());
        } else if (command.words().getFirst().endsWith("java.exe")) {
            requireInCodePage(command.words(), charset());
        }
    }

    /** Windows passes everything as Unicode, but {@code java.exe} reads its arguments in the system's code page. */
    private static void requireInCodePage(List<String> words, Charset codePage) throws ProcessException {
        OptionalInt lost = words.stream()
                .flatMapToInt(String::codePoints)
                .filter(character -> !codePage.newEncoder().canEncode(Character.toString(character)))
                .findFirst();
        if (lost.isPresent()) {
            throw new ProcessException("an argument with '" + Character.toString(lost.getAsInt())
                    + "' cannot be passed to java.exe, because this system's code page is " + codePage
                    + ". Pass the text in a file or an environment variable");
        }
    }

    static void requireEncodable(Command command, Charset charset) throws ProcessException {
        Optional<String> damaged = Stream.concat(
                        command.words().stream(),
                        command.environment().entrySet().stream()
                                .map(ArgumentEncoding::assignment)
                                // except inherited values, such as HOME, that this process could not decode either
                                .filter(text -> text.indexOf(LOST) < 0))
                .filter(text -> !charset.newEncoder().canEncode(text))
                .findFirst();
        if (damaged.isPresent()) {
            throw new ProcessException(
                    "'" + damaged.get() + "' cannot be passed to a program, because this locale's encoding is "
                            + charset + ", not UTF-8. Set LC_ALL=C.UTF-8");
        }
    }

    private static String assignment(Map.Entry<String, String> variable) {
        return variable.getKey() + "=" + variable.getValue();
    }

    private static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }
}
