package dev.postage.report.hints;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Picks the line of a JVM's output that best explains why it failed. */
public final class FailureReason {
    /** Its notes, which are no reason to end, begin otherwise. */
    private static final String AGENT = "postage agent: ";

    /** What the launcher adds behind the reason why there is no JVM. */
    private static final Pattern NO_REASON =
            Pattern.compile("Error: (Could not create the Java Virtual Machine|A fatal exception has occurred)\\..*");

    private FailureReason() {}

    /** What the agent said; else the last line that does not belong to a stack trace. */
    public static String of(List<String> lines) {
        return ofAgent(lines)
                .or(() -> last(lines.stream()
                        .filter(line -> !Character.isWhitespace(line.charAt(0)))
                        .filter(line -> !NO_REASON.matcher(line).matches())
                        .toList()))
                .orElse("look at its output");
    }

    /** What the agent said; empty when it said nothing. */
    public static Optional<String> ofAgent(List<String> lines) {
        return last(lines.stream().filter(line -> line.startsWith(AGENT)).toList());
    }

    private static Optional<String> last(List<String> lines) {
        return lines.isEmpty() ? Optional.empty() : Optional.of("it said '" + lines.get(lines.size() - 1) + "'");
    }
}
