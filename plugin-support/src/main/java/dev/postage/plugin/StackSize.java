package dev.postage.plugin;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Chooses the stack size of a test JVM. Instrumented methods have larger frames, so a test that recurses deeply could overflow
 * with the agent although it passes without. The agent itself starts too late to enlarge the main thread's stack.
 */
public final class StackSize {
    /** No more, because a test may rely on overflowing a small stack that its project asks for. */
    private static final int FACTOR = 2;

    private static final long KILOBYTE = 1024;
    private static final long USUAL_KB = 4 * KILOBYTE;
    private static final long LARGEST_KB = KILOBYTE * KILOBYTE;
    private static final Pattern OPTION = Pattern.compile("-X(ss|X:ThreadStackSize=)(\\d{1,10})([kKmMgG]?)");

    private StackSize() {}

    /** An option that goes after the user's own JVM options, and gives twice the largest stack that they ask for, or 8 MB. */
    public static String option(String userOptions) {
        long kilobytes = OPTION.matcher(userOptions)
                .results()
                .mapToLong(StackSize::kilobytes)
                .filter(size -> size > 0)
                .max()
                .orElse(USUAL_KB);
        return "-Xss" + Math.min(kilobytes * FACTOR, LARGEST_KB) + "k";
    }

    private static long kilobytes(MatchResult option) {
        long number = Long.parseLong(option.group(2));
        long units = switch (option.group(3).toLowerCase(Locale.ROOT)) {
            case "k" -> number * KILOBYTE;
            case "m" -> number * KILOBYTE * KILOBYTE;
            case "g" -> Math.min(number, KILOBYTE) * KILOBYTE * KILOBYTE * KILOBYTE;
            default -> number;
        };
        // -Xss is in bytes, ThreadStackSize in kilobytes
        return option.group(1).equals("ss") ? units / KILOBYTE : units;
    }
}
