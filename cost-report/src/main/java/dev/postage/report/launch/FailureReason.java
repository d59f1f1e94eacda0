package dev.postage.report.launch;

import dev.postage.report.runs.FailureKind;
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

    private static final Pattern JVM_LIMIT =
            Pattern.compile("(UnsupportedClassVersion|StackOverflow|OutOfMemory)Error");

    private FailureReason() {}

    /** The agent's last error, or else the last line that is not part of a stack trace. */
    public static String of(List<String> lines) {
        return line(lines).map(FailureReason::quoted).orElse("see its output");
    }

    /** The agent's last error, if any. */
    public static Optional<String> ofAgent(List<String> lines) {
        return agentLine(lines).map(FailureReason::quoted);
    }

    /** The kind of failure that the line chosen by {@link #of} shows. */
    public static FailureKind kind(List<String> lines) {
        return line(lines).filter(JVM_LIMIT.asPredicate()).isPresent() ? FailureKind.JVM_LIMIT : FailureKind.OTHER;
    }

    private static Optional<String> line(List<String> lines) {
        return agentLine(lines)
                .or(() -> lines.stream()
                        .filter(line -> !Character.isWhitespace(line.charAt(0)))
                        .filter(line -> !NO_REASON.matcher(line).matches())
                        .reduce((earlier, later) -> later));
    }

    private static Optional<String> agentLine(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(AGENT)).reduce((earlier, later) -> later);
    }

    private static String quoted(String line) {
        return "it printed '" + line + "'";
    }
}
