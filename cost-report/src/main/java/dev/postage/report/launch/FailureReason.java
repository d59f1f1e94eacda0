package dev.postage.report.launch;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Picks the line of a JVM's output that best explains why it failed. */
public final class FailureReason {
    /** The prefix of the agent's fatal errors. Its notes have another one. */
    private static final String AGENT = "postage agent: ";

    /** The generic lines that the launcher prints after the real reason. */
    private static final Pattern NO_REASON =
            Pattern.compile("Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)\\..*");

    private FailureReason() {}

    /** The agent's last error, or else the last line that is not part of a stack trace. */
    public static String of(List<String> lines) {
        return ofAgent(lines)
                .or(() -> last(lines.stream()
                        .filter(line -> !Character.isWhitespace(line.charAt(0)))
                        .filter(line -> !NO_REASON.matcher(line).matches())
                        .toList()))
                .orElse("see its output");
    }

    /** The agent's last error, if any. */
    public static Optional<String> ofAgent(List<String> lines) {
        return last(lines.stream().filter(line -> line.startsWith(AGENT)).toList());
    }

    private static Optional<String> last(List<String> lines) {
        return lines.isEmpty() ? Optional.empty() : Optional.of("it printed '" + lines.get(lines.size() - 1) + "'");
    }
}
