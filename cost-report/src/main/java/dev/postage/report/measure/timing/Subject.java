package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;

/**
 * A program to be timed.
 *
 * @param plan how it is run
 * @param messages a number of messages that it is known to handle, at least 1; timed runs are multiples of it
 * @param preparation is called before its runs, whenever another program may have run in between
 */
public record Subject(ScenarioPlan plan, long messages, Preparation preparation) {

    /** Puts the files of a program in place. */
    @FunctionalInterface
    public interface Preparation {
        void run() throws LaunchException, InterruptedException;
    }

    /** A program that needs no preparation. */
    public Subject(ScenarioPlan plan, long messages) {
        this(plan, messages, () -> {});
    }
}
