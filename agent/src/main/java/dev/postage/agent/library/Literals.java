package dev.postage.agent.library;

/**
 * Keeps the agent from hashing its string literals. The JVM shares them with the program, and a string caches its hash code, so
 * the program would be spared work that it does without the agent.
 */
public final class Literals {
    private Literals() {}

    /** An equal string with a hash code cache of its own. */
    public static String copy(String literal) {
        return String.valueOf(literal.toCharArray());
    }
}
