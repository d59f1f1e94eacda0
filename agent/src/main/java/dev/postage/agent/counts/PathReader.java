package dev.postage.agent.counts;

import java.util.Map;

/** Reads a block of call paths, and checks every index in it. */
final class PathReader {
    /** Octets a path has at least: two indexes and its numbers. */
    private static final int SHORTEST = 2 + PathCounts.NUMBERS;

    private final BlockInput payload;
    private final int methodNames;

    PathReader(BlockInput payload, int methodNames) {
        this.payload = payload;
        this.methodNames = methodNames;
    }

    PathCounts paths() throws CountsFormatException {
        String thread = payload.text("a thread name");
        int count = payload.count("call paths", SHORTEST);
        int[] callers = new int[count];
        int[] methods = new int[count];
        long[] numbers = new long[PathCounts.NUMBERS * count];
        for (int i = 0; i < count; i++) {
            callers[i] = caller(i);
            methods[i] = method();
            for (int k = 0; k < PathCounts.NUMBERS; k++) {
                int place = PathCounts.NUMBERS * i + k;
                numbers[place] = k % 3 == 0 ? payload.number("a count") : next(numbers[place - 1]);
            }
        }
        return new PathCounts(thread, callers, methods, numbers, Map.of());
    }

    private int caller(int path) throws CountsFormatException {
        int start = payload.position();
        long step = payload.number("the step back to a caller");
        if (step > path) {
            throw new CountsFormatException(
                    start,
                    "the caller of call path " + path + " is " + step + " steps back, but can be at most " + path);
        }
        return step == 0 ? -1 : (int) (path - step);
    }

    private int method() throws CountsFormatException {
        int start = payload.position();
        long method = payload.number("the method of a call path");
        if (method > methodNames) {
            throw new CountsFormatException(
                    start, "a call path refers to method " + (method - 1) + ", but the file has only " + methodNames);
        }
        return method == 0 ? PathCounts.LIMIT_REACHED : (int) (method - 1);
    }

    private long next(long before) throws CountsFormatException {
        int start = payload.position();
        long change = payload.signed("the change of a count");
        long now = before + change;
        if (now < 0) {
            throw new CountsFormatException(
                    start, "adding " + change + " to the count " + before + " leaves the range 0 to 2^63 - 1");
        }
        return now;
    }
}
