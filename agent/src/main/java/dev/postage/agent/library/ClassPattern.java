package dev.postage.agent.library;

/** An internal class name with an optional {@code *} at either end. A leading one also matches relocated copies. */
final class ClassPattern {
    private final boolean anyStart;
    private final boolean anyEnd;
    private final String text;

    ClassPattern(String pattern) {
        this.anyStart = pattern.startsWith("*");
        this.anyEnd = pattern.endsWith("*");
        this.text = pattern.substring(anyStart ? 1 : 0, pattern.length() - (anyEnd ? 1 : 0));
    }

    boolean matches(String internalName) {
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
