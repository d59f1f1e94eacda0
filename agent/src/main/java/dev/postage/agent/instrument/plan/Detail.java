package dev.postage.agent.instrument.plan;

/** What is recorded for the methods of a class besides their own counts. */
public enum Detail {
    NONE,

    /** Their cost including callees. */
    METHODS,

    /** The same for each of their calls too. */
    CALLS,

    /** Call paths that are split by source line. */
    LINES,

    /** They are test code, so their work is scaffolding. */
    TESTS,

    /** They are scaffolding that the main code may call, such as a mock. */
    SCAFFOLDING,

    /** They are a library's, and count even if scaffolding calls them, as a spy does. */
    PRODUCTION
}
