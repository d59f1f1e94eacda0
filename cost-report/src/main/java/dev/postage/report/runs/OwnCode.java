package dev.postage.report.runs;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Distinguishes a program's own classes from those of its libraries and the JDK.
 *
 * @param prefixes packages, which include their subpackages, and classes, which include their nested classes
 */
public record OwnCode(Set<String> prefixes) {
    /** What may follow a prefix in a name: a member of the package, a nested class, or the brackets of an array. */
    private static final String BOUNDARIES = ".$[";

    public OwnCode {
        prefixes = Set.copyOf(prefixes);
    }

    /** The own code of the run or baseline with these conditions, as {@link Fingerprint#PACKAGES} lists it. */
    public static OwnCode of(Fingerprint conditions) {
        return of(conditions.find(Fingerprint.PACKAGES).orElse(""));
    }

    /** Parses a list of packages and classes that are separated by spaces. */
    public static OwnCode of(String prefixes) {
        return new OwnCode(Stream.of(prefixes.split(" "))
                .filter(prefix -> !prefix.isEmpty())
                .collect(Collectors.toSet()));
    }

    /**
     * Whether a class is the program's own. Classes in no package always are.
     *
     * @param className a binary name with dots, or an array type as Java source writes it
     */
    public boolean contains(String className) {
        if (className.indexOf('.') < 0 || prefixes.contains(className)) {
            return true;
        }
        for (int i = 1; i < className.length(); i++) {
            if (BOUNDARIES.indexOf(className.charAt(i)) >= 0 && prefixes.contains(className.substring(0, i))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a method is in a class that was generated, or relocated from a library, whatever its package. */
    public static boolean isForeign(MethodKey method) {
        // what Kotlin generates for a crossinline lambda holds the user's code
        return dev.postage.agent.library.handler.OwnCode.isForeign(
                method.className().replace('.', '/').replace("$$inlined$", "$"));
    }

    /**
     * Whether a key is a method of an own class. A baseline's sum of a package and an allocated type are not methods.
     */
    public boolean declares(MethodKey method) {
        return !method.descriptor().isEmpty() && contains(method.className());
    }
}
