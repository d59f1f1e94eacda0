package dev.postage.report.runs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries of a fingerprint that list the libraries on the class path, each as words of the form {@code A=B}. */
public final class Libraries {
    /** The name and version of each library. Baselines of earlier releases lack it. */
    public static final String VERSIONS = Fingerprint.PROGRAM + "libraries";

    /** The topmost packages of the libraries, each with its library's name. No committed file or report keeps it. */
    public static final String PACKAGES = Fingerprint.PROGRAM + "libraryPackages";

    private Libraries() {}

    /** The version of each library, by its name; empty in a baseline of an earlier release. */
    public static Optional<List<Map.Entry<String, String>>> versions(Fingerprint fingerprint) {
        return fingerprint.find(VERSIONS).map(Libraries::pairs);
    }

    /** The topmost packages, each with its library's name. */
    public static List<Map.Entry<String, String>> packages(Fingerprint fingerprint) {
        return pairs(fingerprint.find(PACKAGES).orElse(""));
    }

    private static List<Map.Entry<String, String>> pairs(String words) {
        return Stream.of(words.split(" "))
                .map(word -> word.split("=", 2))
                .filter(pair -> pair.length == 2)
                .map(pair -> Map.entry(pair[0], pair[1]))
                .toList();
    }
}
