package dev.postage.report.read;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the call paths of a JVM, with one root for each row. The framework's frames below a test or listener are dropped. */
final class SuiteCallTree {
    /** Marks a path that is not inside any test. */
    private static final int OUTSIDE = -2;

    private SuiteCallTree() {}

    static void add(RawCounts counts, CallTreeBuilder builder) {
        Map<MethodName, MethodKey> tests = counts.points().stream()
                .collect(Collectors.groupingBy(
                        PointCounts::method, Collectors.collectingAndThen(Collectors.toList(), SuiteCallTree::frame)));
        CountsDecoder decoder = new CountsDecoder(counts);
        // one key for each method, because normalising a name is slow, and a million paths would each keep a copy
        List<MethodKey> keys = counts.paths().isEmpty()
                ? List.of()
                : counts.methods().stream()
                        .map(method -> tests.containsKey(method) ? tests.get(method) : CountsDecoder.key(method))
                        .toList();
        for (PathCounts paths : counts.paths()) {
            int root = root(paths.thread(), counts.points(), tests)
                    .map(frame -> builder.call(-1, frame))
                    .orElse(OUTSIDE);
            int[] nodes = new int[paths.size()];
            for (int i = 0; i < nodes.length; i++) {
                MethodCounts found = paths.at(i, Mark.Kind.EXIT);
                nodes[i] = OUTSIDE;
                if (found.method() != PathCounts.LIMIT_REACHED) {
                    MethodName method = counts.methods().get(found.method());
                    int caller = paths.caller(i) < 0 ? root : nodes[paths.caller(i)];
                    if (caller != OUTSIDE || tests.containsKey(method)) {
                        nodes[i] = builder.call(caller == OUTSIDE ? -1 : caller, keys.get(found.method()));
                        builder.add(nodes[i], decoder.of(found));
                    }
                } else if (root != OUTSIDE) {
                    nodes[i] = builder.call(root, CallPaths.LIMIT_REACHED);
                    builder.add(nodes[i], decoder.of(found));
                }
            }
        }
    }

    /**
     * The frame of the row that a thread entry represents, if any. Work that a listener hands to other threads goes
     * below the frame of its method.
     */
    private static Optional<MethodKey> root(String thread, List<PointCounts> tests, Map<MethodName, MethodKey> frames) {
        if (!thread.startsWith(ServiceCounts.THREAD_PREFIX)) {
            return Optional.empty();
        }
        String row = thread.substring(ServiceCounts.THREAD_PREFIX.length());
        return tests.stream()
                .filter(test -> row.equals(test.className() + "." + test.sourceName()))
                .findFirst()
                .map(test -> frames.get(test.method()))
                .or(() -> Optional.of(new MethodKey(row, "", "")));
    }

    /** The frame of a method has its source name, unless it is a lambda that is the body of several tests. */
    private static MethodKey frame(List<PointCounts> tests) {
        MethodName method = tests.getFirst().method();
        String name = tests.getFirst().sourceName();
        return tests.stream().allMatch(test -> test.sourceName().equals(name))
                ? MethodKey.normalised(method.className(), name, method.descriptor())
                : CountsDecoder.key(method);
    }
}
