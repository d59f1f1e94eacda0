package dev.postage.agent.collect.names;

import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import dev.postage.agent.collect.snapshot.CallTreeSnapshot;
import dev.postage.agent.collect.snapshot.CounterSnapshot;
import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Merges the call trees of all snapshots into one tree per thread name, as the counts file stores them. */
public final class PathCountsBuilder {
    static final int FIRST = 0;
    static final int LAST = 1;
    static final int EXIT = 2;

    private static final int MARKS = PathCounts.MARKS;

    private final NameResolver names;
    private final List<Pattern> patterns;
    private final int metrics;

    /** By thread name. The nodes hold a method's index in the counts file in place of a class number. */
    private final Map<String, PostageTree> trees = new LinkedHashMap<>();

    private final Map<PostageTree, PathMetrics> extra = new HashMap<>();

    /** @param metrics how many extra metrics there are */
    public PathCountsBuilder(NameResolver names, List<Pattern> patterns, int metrics) {
        this.metrics = metrics;
        this.names = names;
        this.patterns = patterns;
    }

    /** Adds the call trees of all snapshots that have them. */
    public void addAll(List<CounterSnapshot> copies) {
        for (CounterSnapshot copy : copies) {
            add(copy);
        }
    }

    /**
     * Adds only the paths that ran between the first delivery and the last, because start-up has far more paths than a
     * message. Everything else goes into one node per thread, the rest. If no delivery has ended, all paths are added.
     *
     * @param copies in chronological order, ending with the exit
     * @param snapshots the same snapshots, resolved by method
     */
    public void addDeliveries(List<CounterSnapshot> copies, List<Snapshot> snapshots) {
        int exit = copies.size() - 1;
        if (copies.get(0).mark.kind() != Mark.Kind.FIRST_BEGIN
                || copies.get(exit - 1).mark.kind() != Mark.Kind.LAST_END) {
            addAll(copies);
            return;
        }
        IdlePaths.find(copies.get(0), copies.get(exit - 1));
        add(copies.get(0));
        add(copies.get(exit - 1));
        for (ThreadCounts thread : snapshots.get(0).threads()) {
            addToRest(thread, FIRST);
            // not taken from the last mark, so that a reader still sees whether the paths add up to the
            // deliveries
            addToRest(thread, LAST);
        }
        for (ThreadCounts thread : snapshots.get(exit).threads()) {
            addToRest(thread, EXIT);
        }
        for (PostageTree tree : trees.values()) {
            subtractFromRest(tree);
            extra.get(tree).subtractFromRest(index(rest(tree)));
        }
    }

    private void addToRest(ThreadCounts thread, int mark) {
        PostageTree tree = tree(thread.name());
        long[] rest = rest(tree).counts;
        rest[1 + mark] += thread.instructions();
        rest[1 + MARKS + mark] += thread.blocks();
        rest[1 + 2 * MARKS + mark] += thread.bytes();
        if (metrics > 0) {
            for (MethodCounts method : thread.methods()) {
                extra.get(tree).add(index(rest(tree)), mark, method.extra());
            }
        }
    }

    /** Freezes the paths at the end of the last delivery, and leaves in the rest only what they do not hold. */
    private static void subtractFromRest(PostageTree tree) {
        long[] rest = rest(tree).counts;
        for (int i = 1; i < tree.number; i++) {
            long[] counts = tree.nodes[i].counts;
            for (int k = 1; k < counts.length && counts != rest; k += MARKS) {
                counts[k + EXIT] = counts[k + LAST];
                rest[k + FIRST] -= counts[k + FIRST];
                rest[k + LAST] -= counts[k + FIRST];
                rest[k + EXIT] -= counts[k + EXIT];
            }
        }
        // a thread that ran at a mark may have an object under its type that its method does not have yet
        for (int k = 1; k < rest.length; k++) {
            rest[k] = Math.max(0, rest[k]);
        }
    }

    private static PostageTreeNode rest(PostageTree tree) {
        return tree.path(tree.nodes[0], PathCounts.LIMIT_REACHED, 0, PathCounts.NUMBERS);
    }

    /** A path's index in the counts file, which leaves out the root. */
    private static int index(PostageTreeNode path) {
        return PostageTree.numberOf(path) - 1;
    }

    private void add(CounterSnapshot copy) {
        for (ThreadSnapshot thread : copy.threads()) {
            if (thread.paths.number > 0 && NameResolver.matches(thread.name, patterns)) {
                add(thread.paths, tree(thread.name), place(copy.mark.kind()));
            }
        }
    }

    private PostageTree tree(String thread) {
        PostageTree tree = trees.get(thread);
        if (tree == null) {
            tree = PostageTree.sum();
            trees.put(thread, tree);
            extra.put(tree, new PathMetrics(metrics));
        }
        return tree;
    }

    private static int place(Mark.Kind mark) {
        return mark == Mark.Kind.FIRST_BEGIN ? FIRST : mark == Mark.Kind.LAST_END ? LAST : EXIT;
    }

    private void add(CallTreeSnapshot copy, PostageTree tree, int mark) {
        PostageTreeNode[] places = new PostageTreeNode[copy.number];
        places[0] = tree.nodes[0];
        PathMetrics pathMetrics = extra.get(tree);
        int place = 0;
        for (int i = 1; i < places.length; i++) {
            PostageTreeNode path = copy.nodes[i];
            if (i < copy.idle.length && copy.idle[i]) {
                place += path.counts.length - 1;
                continue;
            }
            PostageTreeNode caller = places[PostageTree.numberOf(path.caller)];
            if (path.classNumber == PostageTree.LIMIT_REACHED) {
                places[i] = tree.path(caller, PathCounts.LIMIT_REACHED, 0, PathCounts.NUMBERS);
            } else if (names.isItem(path)) {
                // the calling method has counted the same events
                places[i] = caller;
            } else if (names.isType(path)) {
                places[i] = caller;
                add(tree, caller, names.allocated(path), copy.counts[place], copy.counts[place + 1], mark);
            } else {
                PostageTreeNode named = tree.path(caller, names.method(path), 0, PathCounts.NUMBERS);
                named.counts[1 + mark] += copy.counts[place];
                names.allocations(
                        path, copy.counts, place, (type, blocks, bytes) -> add(tree, named, type, blocks, bytes, mark));
                if (metrics > 0) {
                    pathMetrics.add(index(named), mark, names.metrics(path, copy.counts, place));
                }
                places[i] = named;
            }
            place += path.counts.length - 1;
        }
    }

    /** Allocations become child nodes of the method, one per type. */
    private static void add(PostageTree tree, PostageTreeNode maker, int type, long blocks, long bytes, int mark) {
        if (blocks != 0) {
            long[] sums = tree.path(maker, type, 0, PathCounts.NUMBERS).counts;
            sums[1 + MARKS + mark] += blocks;
            sums[1 + 2 * MARKS + mark] += bytes;
        }
    }

    /** The merged trees, in the order in which their thread names first appeared. */
    public List<PathCounts> counts() {
        List<PathCounts> counts = new ArrayList<>();
        for (Map.Entry<String, PostageTree> entry : trees.entrySet()) {
            counts.add(counts(entry.getKey(), entry.getValue()));
        }
        return counts;
    }

    /** Leaves out the root, which stands for no method. */
    private PathCounts counts(String thread, PostageTree tree) {
        int size = tree.number - 1;
        int[] callers = new int[size];
        int[] methods = new int[size];
        long[] numbers = new long[PathCounts.NUMBERS * size];
        for (int i = 0; i < size; i++) {
            PostageTreeNode path = tree.nodes[i + 1];
            callers[i] = index(path.caller);
            methods[i] = path.classNumber;
            System.arraycopy(path.counts, 1, numbers, PathCounts.NUMBERS * i, PathCounts.NUMBERS);
        }
        return new PathCounts(thread, callers, methods, numbers, extra.get(tree).counts());
    }
}
