package dev.postage.report.runs;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The entries of a fingerprint that list the libraries on the class path, each as words of the form {@code A=B}. */
public final class Libraries {
    /** The name and version of each library. Baselines of earlier releases lack it. */
    public static final String VERSIONS = Fingerprint.PROGRAM + "libraries";

    /** The topmost packages of the libraries, each with its library's name. No committed file or report keeps it. */
    public static final String PACKAGES = Fingerprint.PROGRAM + "libraryPackages";

    private Libraries() {}

    /** The pairs in one of the two entries. */
    public static List<Map.Entry<String, String>> in(Fingerprint fingerprint, String entry) {
        return Stream.of(fingerprint.entries().getOrDefault(entry, "").split(" "))
                .map(word -> word.split("=", 2))
                .filter(pair -> pair.length == 2)
                .map(pair -> Map.entry(pair[0], pair[1]))
                .toList();
    }
}
