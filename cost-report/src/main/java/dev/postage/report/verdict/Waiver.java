package dev.postage.report.verdict;

import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why a limit holds although the cost exceeds it. A {@link LimitCheck} and its JSON store only the reason, which
 * {@link #explains} decodes, so the reasons are part of the stored format and must not be reworded.
 */
public enum Waiver {
    SMALL("only a strict gate fails on such growth"),
    PASSED_RERUN("it kept its limit when it ran again"),
    BUYS_SPEED("it trades memory for fewer instructions"),
    OUTWEIGHED("the extra bytes are few compared with the instructions that it runs or saves"),
    SAME_CODE("none of the code that it ran has changed"),
    UNKNOWN_CODE("it ran code that the baseline does not list, which may or may not be new"),
    OTHER_REQUESTS("its requests may not be the same as in the baseline"),
    POLLING("it had to wait longer for a server or another thread"),
    IDLE("another thread was idle for longer"),
    OTHER_TEST("the test itself has changed"),
    OTHER_DATA("its test data has changed"),
    RANDOM_DATA("it could not be given the same random data at both commits"),
    REPAIRED("it failed when the baseline was saved"),
    UNCONFIRMED("it ran changed code, but its growth is within the noise of this run"),
    UNMEASURED("the changed code that it ran does not account for that growth"),
    MOVED("it has taken over work that another test did in the baseline"),
    NOT_RECOUNTED("its growth is outside the changed code, and it could not be counted again at both commits"),
    UNFINISHED("it did not finish at {}"),
    ACCEPTED("it was accepted in commit {}"),
    FASTER("The default limit on instructions is waived, because the estimated time fell by {} % or more."),
    ERRATIC("The default limit on {} is waived, because the benchmark's counts varied by over 5 % in the baseline."),
    CHANCE("The default limit on {} is waived, because it is exceeded by less than the count varies."),
    TIMERS("The default limit is waived, because timers can explain the growth."),
    BETTER_COMPLEXITY("A little more cost at these sizes is accepted, because {}.");

    private final String reason;
    private final Pattern stored;

    Waiver(String reason) {
        this.reason = reason;
        this.stored = Pattern.compile(Pattern.quote(reason).replace("{}", "\\E.*\\Q"));
    }

    /** Returns a copy of the check that holds. The detail fills the placeholder in the reason, if it has one. */
    public LimitCheck applyTo(LimitCheck it, String... detail) {
        Optional<String> text = Optional.of(reason.replace("{}", String.join("", detail)));
        return new LimitCheck(it.limit(), it.actual(), it.before(), it.allowed(), Outcome.HELD, text, it.classes());
    }

    /** Whether the reason that a check stores stands for this waiver. */
    public boolean explains(Optional<String> text) {
        return text.isPresent() && stored.matcher(text.get()).matches();
    }
}
