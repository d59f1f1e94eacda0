package dev.postage.report.measure.suite;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the call paths of a JVM, starting at the outermost test or listener. The framework's frames below it are dropped. */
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
            int[] nodes = new int[paths.size()];
            for (int i = 0; i < nodes.length; i++) {
                MethodCounts found = paths.at(i, Mark.Kind.EXIT);
                nodes[i] = OUTSIDE;
                if (found.method() != PathCounts.LIMIT_REACHED) {
                    MethodName method = counts.methods().get(found.method());
                    int caller = paths.caller(i) < 0 ? OUTSIDE : nodes[paths.caller(i)];
                    if (caller != OUTSIDE || tests.containsKey(method)) {
                        nodes[i] = builder.call(caller == OUTSIDE ? -1 : caller, keys.get(found.method()));
                        builder.add(nodes[i], decoder.of(found));
                    }
                }
            }
        }
    }

    /** The frame of a method has its source name, unless it is a lambda that is the body of several tests. */
    private static MethodKey frame(List<PointCounts> tests) {
        MethodName method = tests.get(0).method();
        String name = tests.get(0).sourceName();
        return tests.stream().allMatch(test -> test.sourceName().equals(name))
                ? MethodKey.normalised(method.className(), name, method.descriptor())
                : CountsDecoder.key(method);
    }
}
