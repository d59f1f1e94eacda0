package dev.postage.agent.library;

/**
 * A method by which a library reads the date in order to set a deadline for another thread.
 *
 * @param callers the classes that call it for this purpose
 * @param owner the type that declares it
 * @param name its name
 */
record DeadlineClock(ClassPattern callers, ClassPattern owner, String name) {
    boolean matches(String caller, String calledOwner, String calledName) {
        return name.equals(calledName) && owner.matches(calledOwner) && callers.matches(caller);
    }
}
