package dev.postage.codec.gmq.cli;

import dev.postage.codec.input.TextInput;
import dev.postage.codec.input.UserLocale;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The options of a sub-command: those with a value, those without, each at most once. */
final class Options {
    private final Map<String, String> values = new HashMap<>();

    Options(List<String> arguments, Set<String> withValue, Set<String> without) throws UsageException {
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String name = rest.next();
            if (!withValue.contains(name) && !without.contains(name)) {
                throw new UsageException("unexpected argument " + name);
            }
            if (withValue.contains(name) && !rest.hasNext()) {
                throw new UsageException(name + " needs a value");
            }
            if (values.put(name, withValue.contains(name) ? rest.next() : "") != null) {
                throw new UsageException(name + " is given twice");
            }
        }
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    String required(String name) throws UsageException {
        String value = values.get(name);
        if (value == null) {
            throw new UsageException(name + " is required");
        }
        return value;
    }

    /** The whole text of a file. */
    static String text(String file, TextInput.Opener texts) throws UsageException, IOException {
        try (TextInput text = texts.open(open(file))) {
            return text.text();
        } catch (CharConversionException e) {
            throw new UsageException(file + ", " + e.getMessage());
        }
    }

    /** All bytes of a file. */
    static byte[] bytes(String file) throws UsageException, IOException {
        try (InputStream in = open(file)) {
            return in.readAllBytes();
        }
    }

    /** The lines of a file, or of the standard input for {@code -}. */
    static TextInput lines(String file, TextInput.Opener texts) throws UsageException, IOException {
        return texts.open(file.equals("-") ? System.in : open(file));
    }

    private static InputStream open(String file) throws UsageException, IOException {
        Path path = path(file);
        if (Files.isDirectory(path)) {
            throw new UsageException(file + " is a folder, not a file");
        }
        try {
            return Files.newInputStream(path);
        } catch (NoSuchFileException e) {
            throw new UsageException(file + " does not exist");
        }
    }

    /** The path that a name stands for. */
    static Path path(String name) throws UsageException {
        try {
            return UserLocale.path(name);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }
}
