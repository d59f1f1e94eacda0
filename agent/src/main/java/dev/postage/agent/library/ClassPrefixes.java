package dev.postage.agent.library;

import java.util.List;

/** A set of packages and classes. Immutable. */
public final class ClassPrefixes {
    /** Stands for the classes that are in no package. */
    public static final String UNNAMED_PACKAGE = "-";

    /** Prefixes that many projects share. Below them, the third part of a package identifies the owner. */
    private static final List<String> SHARED = List.of(
            "com.github",
            "com.google",
            "com.gitlab",
            "io.github",
            "io.gitlab",
            "org.apache",
            "org.codehaus",
            "org.eclipse");

    private final String[] prefixes;

    /** @param names packages, which include their subpackages, and classes, which include their nested classes */
    public ClassPrefixes(List<String> names) {
        prefixes = new String[names.size()];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = names.get(i).replace('.', '/');
        }
    }

    /** The part of a binary name that says who wrote the class, such as {@code com.acme} or {@code org.apache.kafka}; empty if it has no package. */
    public static String organisation(String className) {
        int end = withNextPart(className, Math.max(0, className.indexOf('.')));
        return className.substring(
                0, SHARED.contains(className.substring(0, end)) ? withNextPart(className, end) : end);
    }

    private static int withNextPart(String className, int end) {
        return Math.max(end, className.indexOf('.', end + 1));
    }

    /** Whether no class is in it. */
    public boolean isEmpty() {
        return prefixes.length == 0;
    }

    /** Whether the class with this internal name is in it. */
    public boolean contains(String className) {
        for (String prefix : prefixes) {
            if (prefix.equals(UNNAMED_PACKAGE) ? className.indexOf('/') < 0 : isBelow(className, prefix)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBelow(String className, String prefix) {
        return className.startsWith(prefix)
                && (className.length() == prefix.length() || "/$".indexOf(className.charAt(prefix.length())) >= 0);
    }
}
