package dev.postage.report.launch;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** What measured JVMs start with, made when the first of them needs it. Threads: any. */
final class SharedBase {
    private final ChildJvm jvm;
    private final Path folder;
    private final Cleanup cleanup;
    private final Map<Clock, PinnedBase> made = new EnumMap<>(Clock.class);
    private final ClassPathDigest digest = new ClassPathDigest();
    private final DateChoices dates = new DateChoices();

    /** @param folder where it is made */
    SharedBase(ChildJvm jvm, Path folder, Cleanup cleanup) {
        this.jvm = jvm;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    /** Knows the class paths of earlier runs. */
    ClassPathDigest digest() {
        return digest;
    }

    /** Knows which scenarios need the real date. */
    DateChoices dates() {
        return dates;
    }

    /**
     * The one for all runs by this clock.
     *
     * @throws LaunchException when it cannot be made
     */
    synchronized PinnedBase get(Clock clock) throws LaunchException, InterruptedException {
        PinnedBase base = made.get(clock);
        if (base == null) {
            base = PinnedBase.make(jvm, clock, folder, cleanup);
            made.put(clock, base);
        }
        return base;
    }
}
