package dev.postage.agent.library;

/** A method that {@link LibraryCheck} looks for in the classes that a program loads. */
public interface ExpectedMethod {

    /** Whether to look in this class, which is named with slashes. */
    boolean isExpectedIn(String className);

    /** Whether a method of such a class will do. */
    boolean matches(int access, String name, String descriptor);

    /** Receives the outcome for one such class, on the thread that loads it. */
    void inspected(String className, boolean found, LibraryCheck check);
}
