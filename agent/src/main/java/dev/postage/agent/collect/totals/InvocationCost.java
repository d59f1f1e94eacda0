package dev.postage.agent.collect.totals;

import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What one or more invocations cost. It is made while the program runs, so it uses arrays and loads no class of the JDK. Immutable.
 */
public final class InvocationCost {
    /** Instructions, objects, bytes and then the extra metrics. */
    public final long[] totals;

    /** The SQL statements that were executed, sorted by class number; null if there is none. */
    final Statement statements;

    public final InvocationDetails details;

    /** An element of a linked list. */
    static final class Statement {
        final int number;
        final String text;
        final long executions;
        final Statement next;

        Statement(int number, String text, long executions, Statement next) {
            this.number = number;
            this.text = text;
            this.executions = executions;
            this.next = next;
        }
    }

    /** @param totals not copied */
    public InvocationCost(long[] totals, Statement statements, InvocationDetails details) {
        this.totals = totals;
        this.statements = statements;
        this.details = details;
    }

    /**
     * No cost.
     *
     * @param width how many totals a cost has
     */
    public static InvocationCost zero(int width) {
        return new InvocationCost(new long[width], null, InvocationDetails.NONE);
    }

    public InvocationCost with(InvocationDetails other) {
        return new InvocationCost(totals, statements, other);
    }

    /** The part that production never runs. */
    public InvocationCost scaffolding() {
        return details.scaffolding == null ? zero(totals.length) : details.scaffolding;
    }

    /** The totals and statements without one-time work, and without details. */
    public InvocationCost recurring() {
        long[] rest = totals.clone();
        for (int i = 0; i < CounterTotals.STANDARD; i++) {
            rest[i] -= details.oneTime[i];
        }
        return new InvocationCost(rest, statements, InvocationDetails.NONE);
    }

    /** The form for the counts file. A difference between two readings of running threads may be slightly negative, and becomes 0. */
    public PointCounts.Cost counts() {
        long[] numbers = new long[totals.length];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = Math.max(0, totals[i]);
        }
        List<ItemCount> items = new ArrayList<>();
        for (Statement each = statements; each != null; each = each.next) {
            if (each.executions > 0) {
                items.add(new ItemCount(BuiltInMetric.SQL_STATEMENTS.number(), each.text, each.executions));
            }
        }
        return new PointCounts.Cost(
                numbers[0], numbers[1], numbers[2], MetricCount.nonZero(numbers, CounterTotals.STANDARD), items);
    }

    public InvocationCost plus(InvocationCost other) {
        return plus(other, 1);
    }

    /** Null stands for no cost, in the arguments and in the result. */
    public static InvocationCost sum(InvocationCost one, InvocationCost other) {
        return one == null ? other : other == null ? one : one.plus(other);
    }

    public InvocationCost minus(InvocationCost other) {
        return plus(other, -1);
    }

    private InvocationCost plus(InvocationCost other, int sign) {
        long[] sums = Arrays.copyOf(totals, totals.length);
        for (int i = 0; i < sums.length; i++) {
            sums[i] += sign * other.totals[i];
        }
        return new InvocationCost(sums, merged(statements, other.statements, sign), details.plus(other.details, sign));
    }

    private static Statement merged(Statement one, Statement other, int sign) {
        Statement descending = null;
        while (one != null || other != null) {
            Statement lowest = other == null || (one != null && one.number <= other.number) ? one : other;
            long executions = 0;
            if (one != null && one.number == lowest.number) {
                executions += one.executions;
                one = one.next;
            }
            if (other != null && other.number == lowest.number) {
                executions += sign * other.executions;
                other = other.next;
            }
            if (executions != 0) {
                descending = new Statement(lowest.number, lowest.text, executions, descending);
            }
        }
        return reversed(descending);
    }

    static Statement reversed(Statement list) {
        Statement reversed = null;
        for (Statement each = list; each != null; each = each.next) {
            reversed = new Statement(each.number, each.text, each.executions, reversed);
        }
        return reversed;
    }
}
