package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes and reads the block that holds each test's {@link CodeCounts.HandedOver}. */
final class HandedOverBlock {
    private static final int ABSENT = 0;
    private static final int FINISHED = 1;
    private static final int UNFINISHED = 2;

    private HandedOverBlock() {}

    static boolean isNeeded(CodeCounts code) {
        for (CodeCounts.Point details : code.points()) {
            if (details.handedOver().isPresent()) {
                return true;
            }
        }
        return false;
    }

    static void write(CodeCounts code, BlockOutput payload) {
        for (CodeCounts.Point details : code.points()) {
            if (details.handedOver().isPresent()) {
                write(details.handedOver().get(), payload);
            } else {
                payload.number(ABSENT);
            }
        }
    }

    private static void write(CodeCounts.HandedOver work, BlockOutput payload) {
        payload.number(work.unfinished() ? UNFINISHED : FINISHED);
        ServiceBlock.write(work.first(), payload);
        ServiceBlock.write(work.later(), payload);
        ServiceBlock.write(work.lowest(), payload);
        ServiceBlock.write(work.highest(), payload);
        CodeBlock.write(work.details(), payload);
    }

    /** Adds the block to the code of a file with this many extra metrics. */
    static CodeCounts read(BlockInput payload, CodeCounts code, int metrics) throws CountsFormatException {
        List<CodeCounts.Point> tests = new ArrayList<>();
        for (CodeCounts.Point details : code.points()) {
            tests.add(details.with(work(payload, code.units().size(), metrics)));
        }
        return new CodeCounts(code.classFiles(), code.units(), tests);
    }

    private static Optional<CodeCounts.HandedOver> work(BlockInput payload, int units, int metrics)
            throws CountsFormatException {
        int state = CodeBlock.below(UNFINISHED + 1, payload, "the state of a test's other threads");
        return state == ABSENT
                ? Optional.empty()
                : Optional.of(new CodeCounts.HandedOver(
                        ServiceBlock.cost(payload, metrics),
                        ServiceBlock.cost(payload, metrics),
                        ServiceBlock.cost(payload, metrics),
                        ServiceBlock.cost(payload, metrics),
                        CodeBlock.details(payload, units),
                        state == UNFINISHED));
    }
}
