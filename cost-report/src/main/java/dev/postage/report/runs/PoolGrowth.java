package dev.postage.report.runs;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.RawCounts;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Distinguishes a pool that is filling up from a leak. Both retain threads and their thread-local values, or a large
 * buffer now and then, but a pool stops. So the load is repeated until a round passes in which those have not grown,
 * and that round decides what is retained.
 */
public final class PoolGrowth {

    /** Enough for a pool of 200 threads, the default of Tomcat and Jetty, to fill up if every fourth request starts one. */
    private static final long MOST_MESSAGES = 800;

    /** However short the load, each round takes a second or two. */
    private static final int MOST_ROUNDS = 25;

    /** A pool that is already full may still be giving each thread its buffers. */
    private static final String THREAD_LOCAL_VALUE = "java.lang.ThreadLocal$ThreadLocalMap$Entry";

    private PoolGrowth() {}

    /**
     * Whether the load has to run once more.
     *
     * @param snapshots those before and after each round so far, with their live memory
     * @param messages the <code>{n}</code> of a round
     */
    public static boolean needsAnotherRound(List<RawCounts> snapshots, long messages) {
        int rounds = snapshots.size() - 1;
        // a large load still gets one further round
        boolean exhausted = rounds >= MOST_ROUNDS || (rounds > 2 && rounds * messages >= MOST_MESSAGES);
        return rounds > 0
                && !exhausted
                && IntStream.range(0, rounds).allMatch(i -> grows(snapshots.get(i), snapshots.get(i + 1), messages));
    }

    private static boolean grows(RawCounts earlier, RawCounts later, long messages) {
        if (earlier.live().isEmpty() || later.live().isEmpty()) {
            return false;
        }
        LiveTypes before = LiveTypes.of(earlier.live().orElseThrow());
        LiveTypes after = LiveTypes.of(later.live().orElseThrow()).withoutStringsInternedSince(before);
        boolean threads = threads(later) > threads(earlier)
                || after.of(THREAD_LOCAL_VALUE).objects()
                        > before.of(THREAD_LOCAL_VALUE).objects();
        return gainsBuffers(before, after, messages)
                || (threads && (retains(before, after, messages) || directBytes(later) > directBytes(earlier)));
    }

    /**
     * Whether a few large arrays are new. An array that grows in place is not a pool, and it pauses without having a
     * bound.
     */
    private static boolean gainsBuffers(LiveTypes before, LiveTypes after, long messages) {
        return after.sizes().keySet().stream()
                .filter(LiveTypes::hasVariableSize)
                .map(type -> after.growthSince(before, type, messages))
                .anyMatch(growth -> growth.objects() > 0
                        && !growth.addsObjects()
                        && growth.retained(true).bytes() >= NoiseThresholds.SERVICE_BUFFER_BYTES);
    }

    private static int threads(RawCounts counts) {
        return counts.snapshots().getLast().threads().size();
    }

    private static boolean retains(LiveTypes before, LiveTypes after, long messages) {
        return after.sizes().keySet().stream()
                .anyMatch(type -> !after.growthSince(before, type, messages)
                        .retained(LiveTypes.hasVariableSize(type))
                        .equals(LiveTypes.NONE));
    }

    private static long directBytes(RawCounts counts) {
        return counts.live()
                .flatMap(LiveMemory::direct)
                .map(LiveMemory.Size::bytes)
                .orElse(0L);
    }

    /** A snapshot with the live memory of a later one. Its other counts stay, so that they are the same with and without further rounds. */
    public static RawCounts withMemoryOf(RawCounts later, RawCounts counts) {
        return new RawCounts(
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
                later.live(),
                counts.mixes(),
                counts.code(),
                counts.service());
    }
}
