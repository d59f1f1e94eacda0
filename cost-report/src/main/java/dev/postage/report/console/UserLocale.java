package dev.postage.report.console;

import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Detects characters that were lost because the JVM decodes arguments and file names in the locale's charset. The start
 * script avoids this by replacing a locale that only supports ASCII.
 */
public final class UserLocale {
    /** What the start script has replaced: {@code NAME=VALUE}, or {@code NAME} of a variable that was not there. */
    private static final String REPLACED = "postage.replaced";

    private static final char LOST = '\uFFFD';

    /** The command that always starts a program in the folder of this process; the others may be given another one. */
    private static final String STARTING = "count";

    private static final Set<String> TELLING = Set.of("-h", "--help", "-V", "--version");

    private UserLocale() {}

    /** This process's environment as it was before the start script. */
    static Map<String, String> environment() {
        return restored(System.getenv(), System.getProperty(REPLACED, ""));
    }

    static Map<String, String> restored(Map<String, String> environment, String replaced) {
        Map<String, String> restored = new TreeMap<>(environment);
        int equals = replaced.indexOf('=');
        if (equals < 0) {
            restored.remove(replaced);
        } else {
            restored.put(replaced.substring(0, equals), replaced.substring(equals + 1));
        }
        return restored;
    }

    /**
     * Why the command cannot be done as it was written, or where it was; empty when nothing was lost that it needs.
     *
     * @param folder in which the process runs
     * @param encoding by which the JVM has read the words and the folder
     */
    public static Optional<String> loss(String[] words, String folder, String encoding) {
        if (encoding.equals("UTF-8")) {
            return Optional.empty();
        }
        for (String word : words) {
            if (isDamaged(word)) {
                return Optional.of("the argument '" + word + "'" + because(encoding));
            }
        }
        return starts(words) ? hint(folder, encoding) : Optional.empty();
    }

    /** What may be behind a failure, when the process runs in a folder whose name it cannot tell. */
    public static Optional<String> hint(String folder, String encoding) {
        return !encoding.equals("UTF-8") && isDamaged(folder)
                ? Optional.of("the name of the folder '" + folder + "'" + because(encoding))
                : Optional.empty();
    }

    /** Why there can be no file of this name. */
    public static String explained(InvalidPathException failure, String encoding) {
        return Charset.forName(encoding).newEncoder().canEncode(failure.getInput())
                ? "'" + failure.getInput() + "' found, expected the name of a file: " + failure.getReason()
                : "the name of the file '" + failure.getInput() + "' has letters that the encoding of this locale, "
                        + encoding + ", lacks, expected UTF-8: set LC_ALL=C.UTF-8";
    }

    /** That of the words and the names of files, for the JVM. */
    public static String encoding() {
        return System.getProperty("sun.jnu.encoding", "UTF-8");
    }

    private static boolean isDamaged(String text) {
        return text.indexOf(LOST) >= 0;
    }

    private static String because(String encoding) {
        return " has lost letters, because the encoding of this locale is " + encoding
                + ", expected UTF-8: set LC_ALL=C.UTF-8";
    }

    /** Whether a program is to be started, and not only told how. What follows {@code --} is the program's. */
    private static boolean starts(String[] words) {
        return words.length > 0
                && words[0].equals(STARTING)
                && Stream.of(words).takeWhile(word -> !word.equals("--")).noneMatch(TELLING::contains);
    }
}
