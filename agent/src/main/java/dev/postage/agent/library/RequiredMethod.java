package dev.postage.agent.library;

/**
 * A method of a library that the agent relies on.
 *
 * @param owner the class that declares it
 * @param name its name; any overload will do
 * @param consequence what goes wrong without it, as a clause that follows "so"
 */
record RequiredMethod(ClassPattern owner, String name, String consequence) {
    RequiredMethod(String owner, String name, String consequence) {
        this(new ClassPattern(owner), name, consequence);
    }
}
