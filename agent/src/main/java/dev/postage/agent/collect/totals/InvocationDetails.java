package dev.postage.agent.collect.totals;

import java.util.Arrays;

/** What is known about one or more invocations besides their totals. Immutable. */
public final class InvocationDetails {
    public static final InvocationDetails NONE = new InvocationDetails(0, "", null);

    /** The one-time work, which the totals include, in their order. The extra metrics may be missing if they are all zero. */
    public final long[] oneTime;

    /** The code that ran, apart from one-time work. */
    public final CodeUse code;

    /** The readings of {@link MethodMeters}. */
    public final CodeUse inclusive;

    /** The part of the totals and the code that production never runs; null for none. */
    public final InvocationCost scaffolding;

    /** The sum of the digests of their arguments, which does not depend on their order. */
    public final int arguments;

    /** Why the counts cannot be trusted, as a clause; empty if they can. */
    public final String problem;

    /** The error that caused the problem, if the stack overflowed; otherwise null. */
    public final Throwable overflow;

    /** Details without any work. */
    public InvocationDetails(int arguments, String problem, Throwable overflow) {
        this(new long[CounterTotals.STANDARD], CodeUse.NONE, CodeUse.NONE, null, arguments, problem, overflow);
    }

    InvocationDetails(
            long[] oneTime,
            CodeUse code,
            CodeUse inclusive,
            InvocationCost scaffolding,
            int arguments,
            String problem,
            Throwable overflow) {
        this.scaffolding = scaffolding;
        this.inclusive = inclusive;
        this.oneTime = oneTime;
        this.code = code;
        this.arguments = arguments;
        this.problem = problem;
        this.overflow = overflow;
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
                scaffolding == null || other.scaffolding == null || sign > 0
                        ? InvocationCost.sum(scaffolding, other.scaffolding)
                        : scaffolding.minus(other.scaffolding),
                arguments + sign * other.arguments,
                problem.isEmpty() ? other.problem : problem,
                problem.isEmpty() ? other.overflow : overflow);
    }
}
