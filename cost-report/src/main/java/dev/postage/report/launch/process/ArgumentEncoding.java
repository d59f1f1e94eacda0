package dev.postage.report.launch.process;

import java.io.File;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a command survives the trip to the child. The JVM encodes arguments and variables in the locale's
 * charset, and silently replaces any character that it lacks with a question mark.
 */
final class ArgumentEncoding {
    /** Since this release, arguments are encoded in the locale's charset. Earlier releases use the default charset. */
    private static final int BY_LOCALE = 18;

    private static final char LOST = '\uFFFD';

    private ArgumentEncoding() {}

    /**
     * Checks that every argument and variable can be encoded.
     *
     * @throws ProcessException if a character would be lost
     */
    static void requireEncodable(Command command) throws ProcessException {
        // Windows passes them as Unicode
        if (File.separatorChar == '/') {
            requireEncodable(command, charset());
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
        return Runtime.version().feature() < BY_LOCALE
                ? Charset.defaultCharset()
                : Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }
}
