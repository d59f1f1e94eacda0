package dev.postage.report.files.libraries;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A library in Maven's repositories.
 *
 * @param group its group ID
 * @param artifact its artifact ID
 * @param classifier selects one of several jars of a release; empty for the main jar
 */
public record Library(String group, String artifact, String classifier) {
    /** Matches a library's name, including Maven's {@code G:A:jar:CLASSIFIER} and Gradle's {@code G:A::CLASSIFIER}. */
    private static final Pattern NAME = Pattern.compile("([\\w.-]+):([\\w.-]+)(?::(?:jar:|:)?([A-Za-z][\\w.-]*))?");

    /**
     * Reads {@code GROUP:ARTIFACT[:CLASSIFIER]}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static Library parse(String text) {
        Matcher name = NAME.matcher(text);
        if (!name.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a library: write GROUP:ARTIFACT or"
                    + " GROUP:ARTIFACT:CLASSIFIER, such as io.micrometer:micrometer-core, and its versions after it");
        }
        return new Library(name.group(1), name.group(2), name.group(3) == null ? "" : name.group(3));
    }

    /** The same library with another classifier. */
    public Library withClassifier(String other) {
        return new Library(group, artifact, other);
    }

    /** The artifact with its classifier, if it has one. */
    public String jarName() {
        return classifier.isEmpty() ? artifact : artifact + ":" + classifier;
    }

    @Override
    public String toString() {
        return group + ":" + jarName();
    }
}
