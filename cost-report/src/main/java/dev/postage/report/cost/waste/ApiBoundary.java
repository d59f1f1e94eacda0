package dev.postage.report.cost.waste;

import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the call from one library into another, such as a JDBC call, that has most of a line's round trips. */
record ApiBoundary(List<OwnCall.Frame> frames, Function<String, Optional<String>> jars) {

    /** A sentence on the innermost such call, to be appended to another. Neither has its last full stop. */
    String remark(String metric) {
        long all = frames.stream().mapToLong(it -> it.self().extra(metric)).sum();
        List<MethodKey> path = frames.stream()
                .filter(frame -> frame.depth() > 0 && 2 * frame.inclusive().extra(metric) > all)
                .map(OwnCall.Frame::method)
                .filter(method -> jars.apply(method.className()).isPresent())
                .toList();
        String remark = "";
        for (int i = 1, caller = 0; i < path.size(); i++) {
            MethodKey above = path.get(i - 1);
            MethodKey callee = path.get(i);
            // a pool's wrapper only passes the call on
            caller = above.name().equals(callee.name()) ? caller : i - 1;
            if (!jars.apply(above.className()).equals(jars.apply(callee.className()))
                    && !LibraryCalls.isTransport(name(callee))) {
                remark = ". They happen where " + name(path.get(caller)) + " calls " + name(callee);
            }
        }
        return remark;
    }

    private static String name(MethodKey method) {
        return SourceNames.withoutPackage(method.className()) + "." + LineCollector.steadyName(method.name());
    }
}
