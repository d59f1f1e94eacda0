package dev.postage.report.measure;

import java.util.List;

/**
 * Receives the progress of a measurement. Its methods may be called from several threads at once if scenarios are
 * measured in parallel.
 */
public interface Listener {

    /** What was asked for looks like a mistake, and is measured all the same. Told before the measurement begins. */
    default void warning(String sentence) {}

    /**
     * A measurement begins.
     *
     * @param runs how many it takes when none fails, at least 1
     */
    default void begins(int runs) {}

    /**
     * A scenario of several begins, or the only one.
     *
     * @param number of it, from 1
     * @param all how many there are
     */
    default void scenarioBegins(String scenario, int number, int all) {}

    /** A scenario that failed or was not exact beside others is measured again, alone. */
    default void scenarioRepeats(String scenario) {}

    /** A run of so many deliveries begins. */
    default void runBegins(String scenario, long deliveries) {}

    /** The run has ended well. */
    default void runEnds(String scenario, long deliveries) {}

    /**
     * A scenario's program has failed; why is told by its result.
     *
     * @param lastLines the end of what the program printed, oldest line first
     */
    default void failed(String scenario, List<String> lastLines) {}

    /** A sentence that a reader of the result has to know. */
    default void note(String sentence) {}
}
