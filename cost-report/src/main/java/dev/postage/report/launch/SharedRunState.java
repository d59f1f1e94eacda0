package dev.postage.report.launch;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** What measured JVMs start with, made when the first of them needs it. Threads: any. */
final class SharedRunState {
    private final ChildJvm jvm;
    private final Path folder;
    private final Cleanup cleanup;
    private final Map<Clock, PatchedJdk> made = new EnumMap<>(Clock.class);
    private final ClassPathDigest digest = new ClassPathDigest();
    private final DatePolicy dates = new DatePolicy();

    /** @param folder where it is made */
    SharedRunState(ChildJvm jvm, Path folder, Cleanup cleanup) {
        this.jvm = jvm;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    /** Knows the class paths of earlier runs. */
    ClassPathDigest digest() {
        return digest;
    }

    /** Knows which scenarios need the real date. */
    DatePolicy dates() {
        return dates;
    }

    /**
     * The one for all runs by this clock.
     *
     * @throws LaunchException when it cannot be made
     */
    synchronized PatchedJdk get(Clock clock) throws LaunchException, InterruptedException {
        PatchedJdk base = made.get(clock);
        if (base == null) {
            base = PatchedJdk.make(jvm, clock, folder, cleanup);
            made.put(clock, base);
        }
        return base;
    }
}
