package dev.postage.agent.determinism;

import dev.postage.agent.determinism.ConstantPatch.Source;
import dev.postage.agent.library.ClockSeed;
import dev.postage.agent.library.Libraries;
import java.util.ArrayList;
import java.util.List;

/** The seeds and salts that are replaced with constants: those of the JDK, and those that {@link Libraries} lists. */
final class ConstantPatches {
    /** What a patched clock read returns; as milliseconds, a time in 2001. */
    private static final long TIME = 1_000_000_000_000L;

    private static final Source MILLISECONDS = new Source("java/lang/System", "currentTimeMillis", "()J", TIME);

    private static final List<Source> CLOCKS =
            List.of(MILLISECONDS, new Source("java/lang/System", "nanoTime", "()J", TIME));

    private static final String IMMUTABLE = "java/util/ImmutableCollections";

    /**
     * Since JDK 17 the salt only affects iteration order, not where elements are stored, so existing sets stay valid.
     */
    private static final List<Source> SALTS =
            List.of(new Source(IMMUTABLE, "SALT32L", "J", 0L), new Source(IMMUTABLE, "REVERSE", "Z", 0));

    private static final List<ConstantPatch> IN_JDK = List.of(
            new ConstantPatch("immutable-collections", IMMUTABLE, ConstantPatch.ANY, SALTS),
            new ConstantPatch("random", "java/util/Random", "<init>", CLOCKS),
            new ConstantPatch("random", "java/util/concurrent/ThreadLocalRandom", "<clinit>", CLOCKS),
            new ConstantPatch("random", "jdk/internal/util/random/RandomSupport", "initialSeed", CLOCKS),
            // random bytes read ahead are thrown away after 100 ms
            new ConstantPatch(
                    "secure-random-buffer", "sun/security/provider/NativePRNG$RandomIO", ConstantPatch.ANY, CLOCKS));

    static final List<ConstantPatch> ALL = all();

    private ConstantPatches() {}

    private static List<ConstantPatch> all() {
        List<ConstantPatch> all = new ArrayList<>(IN_JDK);
        for (ClockSeed seed : Libraries.clockSeeds()) {
            List<Source> clocks = seed.fixesNanoTime() ? CLOCKS : List.of(MILLISECONDS);
            all.add(new ConstantPatch(seed.name(), seed.className(), seed.method(), clocks));
        }
        return List.copyOf(all);
    }
}
