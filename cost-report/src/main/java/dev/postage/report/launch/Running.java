package dev.postage.report.launch;

import java.io.IOException;

/**
 * A started process with all it starts.
 *
 * @param process the process itself
 * @param tree the same with its descendants
 */
record Running(Process process, ProcessTree tree) {

    /**
     * Starts a program and sees to it that it is ended with the command, even if that is killed.
     *
     * @throws LaunchException when it cannot be started, or when everything is already being ended
     */
    static Cleanup.Held<Running> start(Command command, Cleanup cleanup) throws LaunchException {
        return cleanup.hold(
                () -> started(command, OrphanKiller.start()),
                running -> running.tree().end());
    }

    /**
     * Starts a program, which the caller ends.
     *
     * @param guard ends it when this process is killed
     * @throws LaunchException when it cannot be started as it is meant
     */
    static Running started(Command command, OrphanKiller guard) throws LaunchException {
        try {
            ArgumentEncoding.requireWhole(command);
            Process process = command.builder().start();
            return new Running(process, new ProcessTree(process.toHandle(), guard));
        } catch (LaunchException e) {
            guard.close();
            throw e;
        } catch (IOException | OutOfMemoryError e) {
            // the second when there can be no more threads
            guard.close();
            throw new LaunchException(
                    "could not start " + command.words().get(0) + " in " + command.directory() + ": " + e.getMessage());
        }
    }
}
