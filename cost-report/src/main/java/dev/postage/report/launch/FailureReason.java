package dev.postage.report.launch;

import dev.postage.report.runs.FailureKind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains from a program's output why it failed. Reports are published and the output may hold any secret, so a reason
 * quotes only the agent. The terminal shows the rest.
 */
public final class FailureReason {
    /** The prefix of the agent's fatal errors. Its notes have another one. */
    private static final String AGENT = "postage agent: ";

    /** The generic lines that the launcher prints after the real reason. */
    private static final Pattern NO_REASON =
            Pattern.compile("Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)\\..*");

    private static final Pattern JVM_LIMIT =
            Pattern.compile("(UnsupportedClassVersion|StackOverflow|OutOfMemory)Error");

    /** The line of a stack trace that names an exception. Its group is the class. */
    private static final Pattern EXCEPTION = Pattern.compile(
            "^(?:Exception in thread \".*?\" |Caused by: |(?=\\w+\\.))((?:\\w+\\.)*[\\w$]+(?:Exception|Error))(?::|$)");

    /** Takes the place of the output in a report. */
    public static final String SEE_OUTPUT = "see its output in the log";

    private FailureReason() {}

    /** The agent's last error, or else the class of the last exception and where to find more. */
    public static String of(List<String> lines) {
        String reason = SEE_OUTPUT;
        for (String line : lines) {
            Matcher exception = EXCEPTION.matcher(line);
            if (exception.find()) {
                reason = "it reported " + exception.group(1) + "; " + SEE_OUTPUT;
            }
        }
        return ofAgent(lines).orElse(reason);
    }

    /** The agent's last error, if any. */
    public static Optional<String> ofAgent(List<String> lines) {
        return agentLine(lines).map(FailureReason::quoted);
    }

    /** The kind of failure that the line chosen by {@link #line} shows. */
    public static FailureKind kind(List<String> lines) {
        return line(lines).filter(JVM_LIMIT.asPredicate()).isPresent() ? FailureKind.JVM_LIMIT : FailureKind.OTHER;
    }

    /** The agent's last error, or else the last line that is not part of a stack trace. Not for reports. */
    public static Optional<String> line(List<String> lines) {
        return agentLine(lines)
                .or(() -> lines.stream()
                        .filter(line -> !Character.isWhitespace(line.charAt(0)))
                        .filter(line -> !NO_REASON.matcher(line).matches())
                        .reduce((_, later) -> later));
    }

    private static Optional<String> agentLine(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(AGENT)).reduce((_, later) -> later);
    }

    static String quoted(String line) {
        return "it printed '" + line + "'";
    }
}
