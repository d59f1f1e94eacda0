package dev.postage.agent.library;

/** An internal class name with an optional {@code *} at either end. A leading one also matches relocated copies. */
public final class ClassPattern {
    private static final String[] JDK = {"java/", "jdk/", "sun/", "com/sun/"};

    /** The packages that only say who publishes a library, from the outside in. A relocation may replace them. */
    private static final String[] PUBLISHERS = {"org/", "com/", "io/", "apache/", "eclipse/", "glassfish/", "jboss/"};

    private final boolean anyStart;
    private final boolean anyEnd;
    private final String text;

    /** What is left of the text in a relocated copy, from a slash on; null if copies do not match. */
    private final String inCopies;

    public ClassPattern(String pattern) {
        this.anyStart = pattern.startsWith("*");
        this.anyEnd = pattern.length() > 1 && pattern.endsWith("*");
        this.text = pattern.substring(anyStart ? 1 : 0, pattern.length() - (anyEnd ? 1 : 0));
        this.inCopies = null;
    }

    private ClassPattern(ClassPattern original, String inCopies) {
        this.anyStart = original.anyStart;
        this.anyEnd = original.anyEnd;
        this.text = original.text;
        this.inCopies = inCopies;
    }

    /**
     * Also matches these classes in shaded jars, which either prefix a library's package ({@code wiremock/org/eclipse/jetty}) or replace its
     * publisher ({@code org/sparkproject/jetty}). At least two packages must remain, so that a namesake is not mistaken for a copy.
     */
    public ClassPattern withCopies() {
        if (anyStart || isInJdk()) {
            return this;
        }
        String rest = text;
        for (String publisher : PUBLISHERS) {
            String shorter = rest.startsWith(publisher) ? rest.substring(publisher.length()) : rest;
            rest = shorter.indexOf('/') < shorter.lastIndexOf('/') ? shorter : rest;
        }
        return new ClassPattern(this, "/".concat(rest));
    }

    private boolean isInJdk() {
        for (String prefix : JDK) {
            if (text.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Whether it matches other classes than one and its relocated copies. */
    public boolean namesSeveralClasses() {
        return anyEnd || text.isEmpty();
    }

    /** Whether the class, named with slashes, is one of these. */
    public boolean matches(String internalName) {
        if (anyStart) {
            return endsIn(internalName, text);
        }
        return (anyEnd ? internalName.startsWith(text) : internalName.equals(text))
                || (inCopies != null && endsIn(internalName, inCopies));
    }

    private boolean endsIn(String internalName, String end) {
        return anyEnd ? internalName.contains(end) : internalName.endsWith(end);
    }

    @Override
    public String toString() {
        return text;
    }
}
