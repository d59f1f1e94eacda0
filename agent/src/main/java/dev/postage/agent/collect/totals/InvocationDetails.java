package dev.postage.agent.collect.totals;

import java.util.Arrays;

/** What is known about one or more invocations besides their totals. Immutable. */
public final class InvocationDetails {
    public static final InvocationDetails NONE =
            new InvocationDetails(new long[CounterTotals.STANDARD], CodeUse.NONE, 0, "");

    /** The one-time work, which the totals include, in their order. The extra metrics may be missing if they are all zero. */
    public final long[] oneTime;

    /** The code that ran, apart from one-time work. */
    public final CodeUse code;

    /** The readings of {@link MethodMeters}. */
    public final CodeUse inclusive;

    /** The sum of the digests of their arguments, which does not depend on their order. */
    public final int arguments;

    /** Why the counts cannot be trusted, as a clause; empty if they can. */
    public final String problem;

    /** @param oneTime not copied */
    public InvocationDetails(long[] oneTime, CodeUse code, int arguments, String problem) {
        this(oneTime, code, CodeUse.NONE, arguments, problem);
    }

    InvocationDetails(long[] oneTime, CodeUse code, CodeUse inclusive, int arguments, String problem) {
        this.inclusive = inclusive;
        this.oneTime = oneTime;
        this.code = code;
        this.arguments = arguments;
        this.problem = problem;
    }

    /**
     * The sum or difference.
     *
     * @param sign 1 to add the other, -1 to subtract it
     */
    public InvocationDetails plus(InvocationDetails other, int sign) {
        long[] sums = Arrays.copyOf(oneTime, Math.max(oneTime.length, other.oneTime.length));
        for (int i = 0; i < other.oneTime.length; i++) {
            sums[i] += sign * other.oneTime[i];
        }
        return new InvocationDetails(
                sums,
                code.plus(other.code, sign),
                inclusive.plus(other.inclusive, sign),
                arguments + sign * other.arguments,
                problem.isEmpty() ? other.problem : problem);
    }
}
