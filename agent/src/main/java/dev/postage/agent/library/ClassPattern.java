package dev.postage.agent.library;

/** An internal class name with an optional {@code *} at either end. A leading one also matches relocated copies. */
public final class ClassPattern {
    private final boolean anyStart;
    private final boolean anyEnd;
    private final String text;

    public ClassPattern(String pattern) {
        this.anyStart = pattern.startsWith("*");
        this.anyEnd = pattern.length() > 1 && pattern.endsWith("*");
        this.text = pattern.substring(anyStart ? 1 : 0, pattern.length() - (anyEnd ? 1 : 0));
    }

    /** Whether the class, named with slashes, is one of these. */
    public boolean matches(String internalName) {
        if (anyStart) {
            return anyEnd ? internalName.contains(text) : internalName.endsWith(text);
        }
        return anyEnd ? internalName.startsWith(text) : internalName.equals(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
