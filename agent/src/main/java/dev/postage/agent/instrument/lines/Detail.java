package dev.postage.agent.instrument.lines;

/** What is recorded for the methods of a class besides their own counts. */
public enum Detail {
    NONE,

    /** Their cost including callees. */
    METHODS,

    /** The same for each of their calls too. */
    CALLS,

    /** Call paths that are split by source line. */
    LINES
}
