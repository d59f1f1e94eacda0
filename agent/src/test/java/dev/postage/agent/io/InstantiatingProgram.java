package dev.postage.agent.io;

/** Initialises the class that is its first argument, and instantiates the second. */
public final class InstantiatingProgram {
    private InstantiatingProgram() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class.forName(arguments[0]);
        Class.forName(arguments[1]).getConstructor().newInstance();
    }
}
