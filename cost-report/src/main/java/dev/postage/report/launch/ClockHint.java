package dev.postage.report.launch;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Suggests the real clock when a program seems to have failed because of the fixed date. */
public final class ClockHint {
    /** How services reject a timestamp that is too old or in the future. */
    private static final Pattern REFUSED =
            Pattern.compile("(?i)(.*\\W)?(clock ?skew|RequestTimeTooSkewed|RequestExpired"
                    + "|(token|JWT|signature|request|ticket|certificate|message|license)\\b.{0,60}\\b"
                    + "(has expired|is expired|expired|not yet valid|too old|in the future))(\\W.*)?");

    private ClockHint() {}

    /**
     * Advice for a program that failed after it had read the fixed date; empty if it is not a test and its output
     * reports no rejected date.
     *
     * @param lastLines the end of what it printed
     * @param inTest whether the program is a test with {@code @MessageCost}
     */
    public static Optional<String> of(List<String> lastLines, boolean inTest) {
        if (inTest) {
            // it has just passed with the real date
            return Optional.of(
                    ". The test ran with a fixed date; to use the real clock, set realClock = true in @MessageCost");
        }
        return lastLines.stream().anyMatch(line -> REFUSED.matcher(line).matches())
                ? Optional.of(
                        ". The program ran with a fixed date, because Postage saw no contact with the outside world. To"
                                + " use the real clock, pass --clock real or set 'clock: real' in postage.yaml")
                : Optional.empty();
    }
}
