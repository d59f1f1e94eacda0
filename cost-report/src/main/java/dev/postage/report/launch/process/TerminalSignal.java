package dev.postage.report.launch.process;

import java.util.Set;

/**
 * Recognises a child that died of a signal meant for Postage. Ctrl-C reaches every process of the terminal, and a child
 * may die of it before Postage starts to shut down. That is not a failure of the child.
 */
final class TerminalSignal {
    /** The exit codes after SIGHUP, SIGINT and SIGTERM. */
    private static final Set<Integer> EXIT_CODES = Set.of(128 + 1, 128 + 2, 128 + 15);

    private static final long LIMIT_MS = 2_000;

    private TerminalSignal() {}

    /**
     * If the child died of such a signal, waits two seconds to see whether this process is interrupted too.
     *
     * @throws InterruptedException if it is
     */
    static void await(int exitCode) throws InterruptedException {
        if (EXIT_CODES.contains(exitCode)) {
            Thread.sleep(LIMIT_MS);
        }
    }
}
