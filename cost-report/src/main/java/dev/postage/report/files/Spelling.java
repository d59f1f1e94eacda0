package dev.postage.report.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests what a mistyped name stands for. A hint starts with a space, or is empty if no name is close. */
public final class Spelling {
    private static final int MAX_EDITS = 2;

    private Spelling() {}

    /** The closest of the known names, if a typo can explain the difference. */
    public static Optional<String> nearest(String typed, Collection<String> known) {
        int allowed = Math.min(MAX_EDITS, typed.replace("-", "").length() / 2);
        return known.stream()
                .filter(name -> !name.equals(typed) && Math.abs(name.length() - typed.length()) <= allowed)
                .filter(name -> distance(typed, name) <= allowed)
                .min(Comparator.comparingInt(name -> distance(typed, name)));
    }

    /** How many characters must be inserted, deleted or replaced to turn one text into the other. */
    public static int distance(String one, String other) {
        return LevenshteinDistance.getDefaultInstance().apply(one, other);
    }

    /** A question that offers the {@link #nearest} name. */
    public static String hint(String typed, Collection<String> known) {
        return nearest(typed, known)
                .map(name -> " Did you mean '" + name + "'?")
                .orElse("");
    }

    /** A question that suggests the file with the nearest name in a missing file's folder. */
    public static String hint(Path missing) {
        return hint(missing, "");
    }

    /**
     * Suggests a similar name among the files with an ending that the user does not type, such as that of a baseline.
     */
    public static String hint(Path missing, String ending) {
        Path file = missing.toAbsolutePath();
        if (file.getParent() == null) {
            return "";
        }
        try (Stream<Path> siblings = Files.list(file.getParent())) {
            List<String> names = siblings.filter(each -> each.toString().endsWith(ending))
                    .map(each -> stem(each, ending))
                    .sorted()
                    .toList();
            return hint(stem(file, ending), names);
        } catch (IOException | UncheckedIOException _) {
            // the error about the missing file is complete without a hint
            return "";
        }
    }

    private static String stem(Path file, String ending) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - ending.length());
    }
}
