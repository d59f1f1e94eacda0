package dev.postage.agent.boot;

/** Records the Java agents that attach to the running JVM, which don't appear on its command line. Thread-safe. */
public final class PostageAttachedAgents {
    private static String[] mainClasses = {};

    private PostageAttachedAgents() {}

    /** Called when the JDK is about to start an agent through its {@code premain} or {@code agentmain} method. */
    public static synchronized void agentStarts(String className, String method) {
        if (method.equals("agentmain")) {
            String[] more = new String[mainClasses.length + 1];
            System.arraycopy(mainClasses, 0, more, 0, mainClasses.length);
            more[mainClasses.length] = className;
            mainClasses = more;
        }
    }

    /** Returns the main classes of the agents that have attached so far. Callers must not modify the array. */
    public static synchronized String[] mainClasses() {
        return mainClasses;
    }
}
