package dev.postage.agent.metrics;

/**
 * The method that a {@code calls} metric names.
 *
 * @param className as the user wrote it, with {@code $} or a dot before a nested class
 * @param name stands for all overloads
 */
record NamedMethod(String className, String name) {
    /**
     * Reads {@code calls(package.Class#method)}.
     *
     * @throws IllegalArgumentException if the label has another form
     */
    static NamedMethod parse(String label) {
        int start = label.indexOf('(') + 1;
        int hash = label.indexOf('#');
        int end = label.length() - 1;
        if (start == 0
                || hash <= start
                || hash + 1 >= end
                || !label.endsWith(")")
                || label.indexOf('#', hash + 1) >= 0) {
            throw new IllegalArgumentException(
                    "option metrics=" + label
                            + " does not name one method. Write it like metrics=calls(com.acme.Prices#lookUp), once for each metric");
        }
        return new NamedMethod(label.substring(start, hash), label.substring(hash + 1, end));
    }

    /** Whether this internal or binary name is that of the named class. */
    boolean isClass(String other) {
        return other.length() == className.length() && dotted(other).equals(dotted(className));
    }

    /** Whether it is a constructor or a static initialiser, which no other class can inherit or override. */
    boolean isInitialiser() {
        return name.equals("<init>") || name.equals("<clinit>");
    }

    /**
     * A class name with dots in place of slashes and dollar signs. Always a new string: hashing one that the program shares would
     * save the program that work.
     */
    static String dotted(String name) {
        char[] characters = name.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] == '/' || characters[i] == '$') {
                characters[i] = '.';
            }
        }
        return new String(characters);
    }
}
