package dev.postage.report.launch.process;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats time limits such as {@code 500ms}, {@code 60s} and {@code 5min}. */
public final class TimeLimit {
    /** What to write instead, for error messages. */
    public static final String EXPECTED = "a time such as 500ms, 60s or 5min";

    /** Precedes the limit in the reason for a run that was ended. */
    public static final String EXCEEDED = " did not finish within ";

    private static final Pattern WRITTEN = Pattern.compile("([1-9][0-9]{0,5})(ms|s|min)");

    private TimeLimit() {}

    /** Parses a limit from 1 ms to 999,999 min; empty if the text is malformed. */
    public static Optional<Duration> parse(String text) {
        Matcher matcher = WRITTEN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(matcher.group(1));
        return Optional.of(
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(amount);
                    case "s" -> Duration.ofSeconds(amount);
                    default -> Duration.ofMinutes(amount);
                });
    }

    /** Formats a limit for a message, such as {@code 1.5 s}. */
    public static String seconds(Duration limit) {
        return BigDecimal.valueOf(limit.toMillis(), 3).stripTrailingZeros().toPlainString() + " s";
    }
}
