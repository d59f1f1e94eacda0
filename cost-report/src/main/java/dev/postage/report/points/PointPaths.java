package dev.postage.report.points;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Takes the call paths of a JVM from the outermost delivery point on: what leads there is the framework's. */
final class PointPaths {
    private static final int OUTSIDE = -2;

    private PointPaths() {}

    static void add(RawCounts counts, CallTreeBuilder builder) {
        Map<MethodName, MethodKey> points = counts.points().stream()
                .collect(Collectors.groupingBy(
                        PointCounts::method, Collectors.collectingAndThen(Collectors.toList(), PointPaths::frame)));
        for (PathCounts paths : counts.paths()) {
            int[] places = new int[paths.size()];
            for (int i = 0; i < places.length; i++) {
                MethodCounts found = paths.at(i, Mark.Kind.EXIT);
                places[i] = OUTSIDE;
                if (found.method() != PathCounts.LIMIT_REACHED) {
                    MethodName method = counts.methods().get(found.method());
                    int caller = paths.caller(i) < 0 ? OUTSIDE : places[paths.caller(i)];
                    if (caller != OUTSIDE || points.containsKey(method)) {
                        places[i] = builder.call(
                                caller == OUTSIDE ? -1 : caller,
                                points.containsKey(method) ? points.get(method) : key(method));
                        builder.add(places[i], new Counts(found.instructions(), found.blocks(), found.bytes()));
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
                : key(method);
    }

    private static MethodKey key(MethodName method) {
        return MethodKey.normalised(method.className(), method.name(), method.descriptor());
    }
}
