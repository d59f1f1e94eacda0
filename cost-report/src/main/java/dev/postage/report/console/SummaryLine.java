package dev.postage.report.console;

import java.io.PrintStream;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Holds back the last line of a report, which names the exit code, until the command has ended: writing a file afterwards may
 * still fail and change the code. Used by the command's thread only.
 */
public final class SummaryLine {
    private static final Pattern EXIT_CODE = Pattern.compile(" \\(exit code [0-9]+\\)");

    private Optional<Pending> pending = Optional.empty();

    private record Pending(PrintStream stream, String text) {}

    /**
     * Prints a report and holds back its last line.
     *
     * @param report ends with a paragraph that has the summary line
     */
    public void printAllButLastLine(PrintStream stream, String report) {
        int start = report.lastIndexOf("\n\n") + 1;
        stream.print(report.substring(0, start));
        stream.flush();
        pending = Optional.of(new Pending(stream, report.substring(start)));
    }

    /** Prints the line, if one is held back. It names no exit code if a signal is ending the process, which then decides it. */
    public void print(int exitCode) {
        pending.ifPresent(line -> {
            String suffix = isShuttingDown() ? " (stopped)" : " (exit code " + exitCode + ")";
            line.stream().print(EXIT_CODE.matcher(line.text()).replaceFirst(suffix));
            line.stream().flush();
        });
        pending = Optional.empty();
    }

    /**
     * Whether the JVM is shutting down. The JVM has no query for this, but refuses changes to its shutdown hooks once
     * it runs them.
     */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }
}
