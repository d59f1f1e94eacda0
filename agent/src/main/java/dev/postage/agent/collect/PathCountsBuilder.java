package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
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

/** Turns counters by call path into counts, one tree for all threads of a name and all marks. */
final class PathCountsBuilder {
    static final int FIRST = 0;
    static final int LAST = 1;
    static final int EXIT = 2;

    private static final int MARKS = PathCounts.MARKS;

    private final NameResolver naming;
    private final List<Pattern> patterns;
    private final int metrics;

    /** In the place of a class, paths have the index of their method here. */
    private final Map<String, PostageTree> trees = new LinkedHashMap<>();

    private final Map<PostageTree, PathMetrics> extra = new HashMap<>();

    /** @param metrics how many extra metrics there are */
    PathCountsBuilder(NameResolver naming, List<Pattern> patterns, int metrics) {
        this.metrics = metrics;
        this.naming = naming;
        this.patterns = patterns;
    }

    /** Adds the counters of the images that were kept by path. */
    void addAll(List<CounterSnapshot> images) {
        for (CounterSnapshot image : images) {
            add(image);
        }
    }

    /**
     * The same, but what ran before the first delivery and after the last is one sum for each thread: a start has far more
     * paths than a message. Without a delivery that has ended, all are added.
     *
     * @param images in their order, up to that of the exit
     * @param snapshots the same by method
     */
    void addDeliveries(List<CounterSnapshot> images, List<Snapshot> snapshots) {
        int exit = images.size() - 1;
        if (images.get(0).mark.kind() != Mark.Kind.FIRST_BEGIN
                || images.get(exit - 1).mark.kind() != Mark.Kind.LAST_END) {
            addAll(images);
            return;
        }
        IdlePaths.find(images.get(0), images.get(exit - 1));
        add(images.get(0));
        add(images.get(exit - 1));
        for (ThreadCounts thread : snapshots.get(0).threads()) {
            addToRest(thread, FIRST);
            // not taken from the last mark, so that a reader still sees whether the paths add up to the deliveries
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

    /** The paths stay as the last delivery left them, and the rest has what they do not. */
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

    private void add(CounterSnapshot image) {
        for (ThreadSnapshot thread : image.threads()) {
            if (thread.paths.number > 0 && NameResolver.matches(thread.name, patterns)) {
                add(thread.paths, tree(thread.name), place(image.mark.kind()));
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

    private void add(CallTreeSnapshot image, PostageTree tree, int mark) {
        PostageTreeNode[] places = new PostageTreeNode[image.number];
        places[0] = tree.nodes[0];
        PathMetrics pathMetrics = extra.get(tree);
        int place = 0;
        for (int i = 1; i < places.length; i++) {
            PostageTreeNode path = image.nodes[i];
            if (i < image.idle.length && image.idle[i]) {
                place += path.counts.length - 1;
                continue;
            }
            PostageTreeNode caller = places[PostageTree.numberOf(path.caller)];
            if (path.classNumber == PostageTree.LIMIT_REACHED) {
                places[i] = tree.path(caller, PathCounts.LIMIT_REACHED, 0, PathCounts.NUMBERS);
            } else if (naming.isType(path)) {
                places[i] = caller;
                add(tree, caller, naming.allocated(path), image.counts[place], image.counts[place + 1], mark);
            } else {
                PostageTreeNode named = tree.path(caller, naming.method(path), 0, PathCounts.NUMBERS);
                named.counts[1 + mark] += image.counts[place];
                naming.allocations(
                        path,
                        image.counts,
                        place,
                        (type, blocks, bytes) -> add(tree, named, type, blocks, bytes, mark));
                if (metrics > 0) {
                    pathMetrics.add(index(named), mark, naming.metrics(path, image.counts, place));
                }
                places[i] = named;
            }
            place += path.counts.length - 1;
        }
    }

    /** What a method allocates stands behind it like what it calls. */
    private static void add(PostageTree tree, PostageTreeNode maker, int type, long blocks, long bytes, int mark) {
        if (blocks != 0) {
            long[] sums = tree.path(maker, type, 0, PathCounts.NUMBERS).counts;
            sums[1 + MARKS + mark] += blocks;
            sums[1 + 2 * MARKS + mark] += bytes;
        }
    }

    /** Everything added, in the order of names first met. */
    List<PathCounts> counts() {
        List<PathCounts> counts = new ArrayList<>();
        for (Map.Entry<String, PostageTree> entry : trees.entrySet()) {
            counts.add(counts(entry.getKey(), entry.getValue()));
        }
        return counts;
    }

    /** Without the first path, which has no method. */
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
