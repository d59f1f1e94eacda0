package dev.postage.agent.library;

import java.util.List;

/** A set of packages and classes. Immutable. */
public final class ClassPrefixes {
    /** Stands for the classes that are in no package. */
    public static final String UNNAMED_PACKAGE = "-";

    private final String[] prefixes;

    /** @param names packages, which include their subpackages, and classes, which include their nested classes */
    public ClassPrefixes(List<String> names) {
        prefixes = new String[names.size()];
        for (int i = 0; i < prefixes.length; i++) {
            prefixes[i] = names.get(i).replace('.', '/');
        }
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
