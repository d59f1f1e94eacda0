package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes and reads the block that holds each point's one-time work in all metrics. {@link CodeBlock} has only the standard ones. */
final class OneTimeBlock {
    private OneTimeBlock() {}

    static void write(CodeCounts code, BlockOutput payload) {
        for (CodeCounts.Point point : code.points()) {
            write(point, payload);
        }
    }

    static void write(CodeCounts.Point point, BlockOutput payload) {
        ServiceBlock.write(point.firstOneTime(), payload);
        ServiceBlock.write(point.laterOneTime(), payload);
        if (point.handedOver().isPresent()) {
            write(point.handedOver().get().details(), payload);
        }
    }

    /** Adds the block to the code of a file with this many extra metrics. */
    static CodeCounts read(BlockInput payload, CodeCounts code, int metrics) throws CountsFormatException {
        List<CodeCounts.Point> points = new ArrayList<>();
        for (CodeCounts.Point point : code.points()) {
            points.add(read(payload, point, metrics));
        }
        return new CodeCounts(code.classFiles(), code.units(), points);
    }

    static CodeCounts.Point read(BlockInput payload, CodeCounts.Point point, int metrics) throws CountsFormatException {
        PointCounts.Cost first = ServiceBlock.cost(payload, metrics);
        PointCounts.Cost later = ServiceBlock.cost(payload, metrics);
        Optional<CodeCounts.HandedOver> work = point.handedOver();
        if (work.isPresent()) {
            work = Optional.of(work.get().with(read(payload, work.get().details(), metrics)));
        }
        return new CodeCounts.Point(
                first, later, point.uses(), point.arguments(), point.problem(), work, point.inclusive());
    }
}
