package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes and reads the block that holds each test's one-time work in all metrics. {@link CodeBlock} has only the
 * standard ones.
 */
final class OneTimeBlock {
    private OneTimeBlock() {}

    static void write(CodeCounts code, BlockOutput payload) {
        for (CodeCounts.Point details : code.points()) {
            write(details, payload);
        }
    }

    static void write(CodeCounts.Point details, BlockOutput payload) {
        ServiceBlock.write(details.firstOneTime(), payload);
        ServiceBlock.write(details.laterOneTime(), payload);
        if (details.handedOver().isPresent()) {
            write(details.handedOver().get().details(), payload);
        }
    }

    /** Adds the block to the code of a file with this many extra metrics. */
    static CodeCounts read(BlockInput payload, CodeCounts code, int metrics) throws CountsFormatException {
        List<CodeCounts.Point> tests = new ArrayList<>();
        for (CodeCounts.Point details : code.points()) {
            tests.add(read(payload, details, metrics));
        }
        return new CodeCounts(code.classFiles(), code.units(), tests);
    }

    static CodeCounts.Point read(BlockInput payload, CodeCounts.Point details, int metrics)
            throws CountsFormatException {
        PointCounts.Cost first = ServiceBlock.cost(payload, metrics);
        PointCounts.Cost later = ServiceBlock.cost(payload, metrics);
        Optional<CodeCounts.HandedOver> work = details.handedOver();
        if (work.isPresent()) {
            work = Optional.of(work.get().with(read(payload, work.get().details(), metrics)));
        }
        return new CodeCounts.Point(
                first, later, details.uses(), details.arguments(), details.problem(), work, details.inclusive());
    }
}
