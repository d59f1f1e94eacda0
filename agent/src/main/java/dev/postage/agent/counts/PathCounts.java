package dev.postage.agent.counts;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The call tree of all threads with one name. Each path has its counts at three marks, {@link Mark.Kind#FIRST_BEGIN},
 * {@link Mark.Kind#LAST_END} and {@link Mark.Kind#EXIT}, with zeros for a mark that was never reached. A path comes
 * after its caller's path. Immutable.
 */
public final class PathCounts {
    /**
     * The method of a placeholder node. Its children are the methods whose paths were not recorded, because of a size
     * limit.
     */
    public static final int LIMIT_REACHED = -1;

    /** How many numbers each path has: three counts at each of three marks. */
    public static final int NUMBERS = 9;

    /** At how many marks each path has counts. */
    public static final int MARKS = 3;

    private final String thread;
    private final int[] callers;
    private final int[] methods;
    private final long[] numbers;
    private final Map<Integer, List<MetricCount>> extra;

    /**
     * Paths with extra metrics.
     *
     * @param extra by {@code MARKS * path + mark}, where the three marks are numbered 0 to 2; without empty lists
     */
    public PathCounts(
            String thread, int[] callers, int[] methods, long[] numbers, Map<Integer, List<MetricCount>> extra) {
        if (methods.length != callers.length || numbers.length != NUMBERS * callers.length) {
            throw new IllegalArgumentException(callers.length + " callers, " + methods.length + " methods and "
                    + numbers.length + " numbers do not match: each call path needs one caller, one method and "
                    + NUMBERS + " numbers");
        }
        this.thread = thread;
        this.callers = callers;
        this.methods = methods;
        this.numbers = numbers;
        this.extra = new TreeMap<>(extra);
    }

    /** Name of the threads. */
    public String thread() {
        return thread;
    }

    /** How many paths there are. */
    public int size() {
        return callers.length;
    }

    /** The index of the caller's path; -1 for a thread's first method. */
    public int caller(int path) {
        return callers[path];
    }

    /**
     * What the path's last method counted on this path up to the mark, excluding the methods it called.
     *
     * @throws IllegalArgumentException for {@link Mark.Kind#DELIVERY_END}, at which call paths are not recorded
     */
    public MethodCounts at(int path, Mark.Kind mark) {
        int column = switch (mark) {
            case FIRST_BEGIN -> 0;
            case LAST_END -> 1;
            case EXIT -> 2;
            case DELIVERY_END -> throw new IllegalArgumentException("call paths are not recorded at mark " + mark);
        };
        int first = NUMBERS * path + column;
        return new MethodCounts(
                methods[path],
                numbers[first],
                numbers[first + MARKS],
                numbers[first + 2 * MARKS],
                extra.getOrDefault(MARKS * path + column, List.of()));
    }

    /** The extra metrics as the constructor takes them, sorted by key. */
    Map<Integer, List<MetricCount>> extra() {
        return extra;
    }

    PathCounts withExtra(Map<Integer, List<MetricCount>> counts) {
        return new PathCounts(thread, callers, methods, numbers, counts);
    }

    int method(int path) {
        return methods[path];
    }

    /** One of the {@link #NUMBERS} of a path, in the order of the constructor. */
    long number(int path, int index) {
        return numbers[NUMBERS * path + index];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PathCounts counts
                && counts.thread.equals(thread)
                && Arrays.equals(counts.callers, callers)
                && Arrays.equals(counts.methods, methods)
                && Arrays.equals(counts.numbers, numbers)
                && counts.extra.equals(extra);
    }

    @Override
    public int hashCode() {
        return 31 * thread.hashCode() + Arrays.hashCode(numbers);
    }

    @Override
    public String toString() {
        return "PathCounts[thread=" + thread + ", callers=" + Arrays.toString(callers) + ", methods="
                + Arrays.toString(methods) + ", numbers=" + Arrays.toString(numbers) + ", extra=" + extra + "]";
    }
}
