package dev.postage.agent.instrument.plan;

/** What is recorded for the methods of a class besides their own counts. */
public enum Detail {
    NONE,

    /** The cost of the class's methods, including callees. */
    METHODS,

    /** The cost of the methods and of each of their calls, including callees. */
    CALLS,

    /** Call paths that are split by source line. */
    LINES,

    /** The methods are test code, so their work is scaffolding. */
    TESTS,

    /** The methods are scaffolding that the main code may call, such as a mock. */
    SCAFFOLDING,

    /** The methods are a library's, and count even if scaffolding calls them, as a spy does. */
    PRODUCTION
}
