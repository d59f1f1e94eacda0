package dev.postage.report.launch;

import dev.postage.report.launch.process.Command;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reminds the user that a measured program gets few environment variables and no standard input, which may be why it
 * failed.
 */
public final class InputHint {
    /** Lines that show that the failure has another cause. */
    private static final Pattern OTHER_REASON = Pattern.compile(
            "(postage agent: |Error: |Error occurred during initialization |Exception in thread \"[^\"]*\" java\\.lang\\."
                    + "(OutOfMemoryError|StackOverflowError|NoClassDefFoundError|UnsupportedClassVersionError)).*");

    /** A program with more variables than this has inherited the whole environment. */
    private static final int MAX_LISTED_VARIABLES = 20;

    private InputHint() {}

    /**
     * A clause that lists what the program got and how to pass more; empty if that cannot be why it failed.
     *
     * @param lastLines the end of what it printed
     */
    public static String of(Command command, List<String> lastLines) {
        if (command.environment().size() > MAX_LISTED_VARIABLES) {
            return "";
        }
        if (lastLines.stream().anyMatch(line -> OTHER_REASON.matcher(line).matches())) {
            return "";
        }
        String input = command.input().isPresent() ? "" : " and no standard input";
        return ". The program was given only the environment variables "
                + String.join(", ", command.environment().keySet()) + input
                + ". If it needs more, use --env and --stdin, or 'env' and 'stdin' in postage.yaml";
    }
}
