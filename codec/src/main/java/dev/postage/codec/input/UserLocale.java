package dev.postage.codec.input;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Detects the effects of the user's locale, by which the JVM decodes arguments and file names. An ASCII-only locale, as
 * in many containers, loses all other characters.
 */
public final class UserLocale {
    private static final char LOST = '\ufffd';

    private UserLocale() {}

    /** Why a command cannot be followed as it was written, and what to do; nothing when its words are whole. */
    public static Optional<String> loss(List<String> words) {
        return words.stream()
                .filter(word -> encoding().isPresent() && word.indexOf(LOST) >= 0)
                .findFirst()
                .map(word -> "the argument '" + word + "'" + because());
    }

    /**
     * The path that a name stands for.
     *
     * @throws IllegalArgumentException if there can be no such file, or none can be found in this locale
     */
    public static Path path(String name) {
        try {
            Path path = Path.of(name);
            String folder = System.getProperty("user.dir", "");
            if (encoding().isPresent() && !path.isAbsolute() && folder.indexOf(LOST) >= 0) {
                throw new IllegalArgumentException("the name of the folder '" + folder + "'" + because());
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    encoding().isPresent() && name.indexOf(LOST) >= 0
                            ? "the name of the file '" + name + "'" + because()
                            : "'" + name + "' found, expected the name of a file: " + e.getReason(),
                    e);
        }
    }

    /** That of the locale, unless it has all letters. */
    private static Optional<String> encoding() {
        return Optional.of(System.getProperty("sun.jnu.encoding", "UTF-8")).filter(name -> !name.equals("UTF-8"));
    }

    private static String because() {
        return " has lost letters, because the encoding of this locale is "
                + encoding().orElse("") + ", expected UTF-8: set LC_ALL=C.UTF-8";
    }
}
