package dev.postage.report.sample;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ThreadFilter;
import java.util.List;
import java.util.Optional;

/** Sample runs that know their live memory. */
public final class LiveRuns {
    private LiveRuns() {}

    /** The live instances of a type. */
    public static LiveMemory.Type type(String name, long objects, long bytes) {
        return new LiveMemory.Type(name, new Size(objects, bytes));
    }

    /** Live memory with none outside the heap. */
    public static LiveMemory heap(LiveMemory.Type... types) {
        return new LiveMemory(List.of(types), Optional.of(new Size(0, 0)));
    }

    /** The run of these counts, with live memory. */
    public static Run run(RawCounts counts, Optional<LiveMemory> live) throws RunException {
        RawCounts all = new RawCounts(
                counts.fingerprint(),
                counts.deliveries(),
                counts.coverage(),
                counts.methods(),
                counts.types(),
                counts.snapshots(),
                counts.paths(),
                counts.deliverers(),
                counts.points(),
                counts.metrics(),
                live,
                counts.mixes(),
                Optional.empty(),
                Optional.empty());
        return Run.withDeliveryPoint(counts.deliveries(), all, ThreadFilter.standard());
    }
}
