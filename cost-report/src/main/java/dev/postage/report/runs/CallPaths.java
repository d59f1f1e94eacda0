package dev.postage.report.runs;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.RawCounts;
import java.util.List;
import java.util.function.BiFunction;

/** The counts of one run by call path, for the selected threads. Immutable; each tree is built on demand. */
public final class CallPaths {
    /** The root of the methods that were counted without their paths, because there were too many paths or too long ones. */
    public static final MethodKey LIMIT_REACHED = new MethodKey("postage", "paths beyond the limit", "");

    private final List<MethodKey> methods;
    private final List<PathCounts> threads;
    private final boolean window;
    private final CountsDecoder decoder;

    /**
     * @param window whether deliveries were seen, so that their paths can be separated from start-up and shutdown
     * @param withWork whether the paths hold the work that {@link MethodWork#priced(CallTree)} needs
     */
    CallPaths(RawCounts counts, ThreadFilter filter, boolean window, boolean withWork) {
        this.methods = counts.paths().isEmpty()
                ? List.of()
                : counts.methods().stream().map(CountsDecoder::key).toList();
        this.threads = counts.paths().stream()
                .filter(paths -> filter.includes(paths.thread()))
                .toList();
        this.window = window;
        this.decoder = new CountsDecoder(counts, withWork, true);
    }

    /** Whether there are no call paths. They are recorded only on request. */
    public boolean isEmpty() {
        return threads.isEmpty();
    }

    /**
     * The call tree from the start of the first delivery to the end of the last, or of the whole run if there is no
     * delivery point.
     *
     * @param byThread whether each path starts with the name of its thread, with <code>#</code> in place of numbers
     */
    public CallTree measured(boolean byThread) {
        return window ? betweenMarks(byThread) : whole(byThread);
    }

    /**
     * The call tree of the deliveries or, if there is no delivery point, of the run's {@link LoopIterations}. Empty if
     * it has neither.
     *
     * @param byThread as in {@link #measured}
     */
    public CallTree betweenMarks(boolean byThread) {
        return tree(
                threads,
                byThread,
                (paths, path) -> at(paths, path, Mark.Kind.LAST_END).minus(at(paths, path, Mark.Kind.FIRST_BEGIN)));
    }

    /**
     * The call tree from the start of counting until the JVM exits.
     *
     * @param byThread as in {@link #measured}
     */
    public CallTree whole(boolean byThread) {
        return tree(threads, byThread, (paths, path) -> at(paths, path, Mark.Kind.EXIT));
    }

    /** The call tree of the threads that hold the work of a row. */
    CallTree ofRow(String row) {
        List<PathCounts> named = threads.stream()
                .filter(paths -> HandlerRow.includes(row, paths.thread()))
                .toList();
        return tree(named, false, (paths, path) -> at(paths, path, Mark.Kind.EXIT));
    }

    private CallTree tree(List<PathCounts> selected, boolean byThread, BiFunction<PathCounts, Integer, Counts> counts) {
        CallTreeBuilder builder = new CallTreeBuilder();
        for (PathCounts paths : selected) {
            int root = byThread ? builder.call(-1, thread(paths.thread())) : -1;
            int[] indexes = new int[paths.size()];
            for (int i = 0; i < indexes.length; i++) {
                int caller = paths.caller(i) < 0 ? root : indexes[paths.caller(i)];
                indexes[i] = builder.call(caller, method(paths, i));
                builder.add(indexes[i], counts.apply(paths, i));
            }
        }
        return builder.build().withoutZeros();
    }

    private static MethodKey thread(String name) {
        return new MethodKey("thread", ThreadFilter.pool(name), "");
    }

    private MethodKey method(PathCounts paths, int path) {
        int method = paths.at(path, Mark.Kind.EXIT).method();
        return method == PathCounts.LIMIT_REACHED ? LIMIT_REACHED : methods.get(method);
    }

    private Counts at(PathCounts paths, int path, Mark.Kind mark) {
        return decoder.of(paths.at(path, mark));
    }

    /** The sum over all paths at a mark. Like any other sum, it is rejected if it is out of range. */
    Counts total(Mark.Kind mark) throws RunException {
        Counts total = Counts.ZERO;
        for (PathCounts paths : threads) {
            for (int i = 0; i < paths.size(); i++) {
                total = SnapshotSums.inRange(total.plus(SnapshotSums.inRange(at(paths, i, mark))));
            }
        }
        return MethodEntries.removedFrom(total);
    }
}
