package dev.postage.report.verdict;

import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.Optional;

/** Why a limit holds although the cost exceeds it. The JSON has the names of these constants. */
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
    REMOVED_BY_JIT(
            "The default limits on objects and bytes are waived, because the JIT removes the new objects: compiled.bytes is unchanged."),
    INLINED(
            "The default limit on instructions or time is waived, because the growth is in calls that the JIT inlines and in objects that it removes."),
    BETTER_COMPLEXITY("A little more cost at these sizes is accepted, because {}."),
    /** A reason in stored JSON that no rule gives any more.  */
    RETIRED("{}");

    /** Stands for the detail in a sentence. */
    public static final String DETAIL = "{}";

    private final String template;

    Waiver(String template) {
        this.template = template;
    }

    /**
     * A waiver as one check got it.
     *
     * @param sentence a clause or a whole sentence, depending on the reason
     */
    public record Granted(Waiver reason, String sentence) {}

    /** Its sentence, which may contain {@link #DETAIL}. */
    public String template() {
        return template;
    }

    /** Returns a copy of the check that holds. */
    public LimitCheck applyTo(LimitCheck check) {
        return applyTo(check, "");
    }

    /**
     * Returns a copy of the check that holds, with a detail that is used if the waiver's sentence has a place for it.
     */
    public LimitCheck applyTo(LimitCheck check, String detail) {
        Granted granted = new Granted(this, template.replace(DETAIL, detail));
        return new LimitCheck(
                check.limit(),
                check.actual(),
                check.before(),
                check.allowed(),
                Outcome.HELD,
                Optional.of(granted),
                check.classes());
    }
}
