package dev.postage.report.launch.process;

import java.util.List;
import java.util.OptionalInt;

/**
 * How a child process ended.
 *
 * @param command what was started
 * @param exitCode 128 plus the signal's number if a signal ended it; empty if it was ended for exceeding its time limit
 * @param lastLines the end of its output, oldest line first
 */
public record ProcessResult(Command command, OptionalInt exitCode, List<String> lastLines) {

    /** Whether it exited with code 0 within its time limit. */
    public boolean succeeded() {
        return exitCode.equals(OptionalInt.of(0));
    }

    /** Whether it exceeded its time limit. */
    public boolean timedOut() {
        return exitCode.isEmpty();
    }
}
