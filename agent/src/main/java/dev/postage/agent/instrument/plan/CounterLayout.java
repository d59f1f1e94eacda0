package dev.postage.agent.instrument.plan;

/** Where instrumented methods find their counters. */
public enum CounterLayout {
    /** On the page of their class, which they fetch on entry. */
    PAGES,

    /** In their thread's buffer or on that page, through one call on exit. */
    BUFFERS,

    /** In the node of their call path. */
    PATHS
}
