package dev.postage.report.cost;

/** The part of the runs that a number covers. */
public enum Phase {
    /** The steady state, per message: the difference between the last two runs, divided by the extra messages. */
    STEADY(""),

    /** Single messages of the steady state: the worst one for a fixed limit, and each one for a limit on growth. */
    MAX("max."),
    /** The whole first run: start-up and the first delivery. */
    COLD("cold."),
    /** The whole largest run. */
    RUN("run.");

    private final String prefix;

    Phase(String prefix) {
        this.prefix = prefix;
    }

    /** The prefix of a metric's label in limits and baselines; empty for the steady cost. */
    public String prefix() {
        return prefix;
    }
}
