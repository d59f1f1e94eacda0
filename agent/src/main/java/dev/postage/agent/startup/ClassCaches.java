package dev.postage.agent.startup;

import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.options.AgentOptions;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the caches of instrumented classes that the options name. */
public final class ClassCaches {
    private ClassCaches() {}

    public static InstrumentedClassCache open(AgentOptions options, CountingUnit unit) {
        InstrumentedClassCache cache = InstrumentedClassCache.NONE;
        if (options.cacheFile().isPresent()) {
            Path file = options.cacheFile().get();
            try {
                cache = InstrumentedClassCache.at(file, cacheKey(options, unit));
            } catch (IOException e) {
                notUsed(file, e);
            }
        }
        if (options.jdkCacheFile().isPresent() && !options.mayDeliverInJdk()) {
            Path file = options.jdkCacheFile().get();
            try {
                cache = cache.withJdkCache(file, options.jdkCacheKey(unit));
            } catch (IOException e) {
                notUsed(file, e);
            }
        }
        return cache;
    }

    /** Postage gives each measurement its own cache file. A user's file may come from another agent or JDK. */
    private static String cacheKey(AgentOptions options, CountingUnit unit) throws IOException {
        String key = options.cacheKey(unit);
        return options.pinned()
                ? key
                : key.concat(", by agent ")
                        .concat(AgentClassGuard.stamp())
                        .concat(", on JVM ")
                        .concat(System.getProperty("java.vm.version"));
    }

    /** An unusable cache only costs time; the counts are the same. */
    private static void notUsed(Path file, IOException reason) {
        System.err.println("postage agent, note: ignoring the class cache " + file + " because " + reason.getMessage()
                + "; delete the file");
    }
}
