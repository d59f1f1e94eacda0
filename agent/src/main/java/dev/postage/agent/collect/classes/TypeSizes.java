package dev.postage.agent.collect.classes;

import dev.postage.agent.boot.PostageLayout;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.HashMap;
import java.util.Map;

/** Asks the JVM for the instance sizes of the types that allocation sites name. */
public final class TypeSizes {
    private final Instrumentation vm;
    private final CoverageLog coverage;
    private final Map<String, Class<?>> loaded = new HashMap<>();
    private final Map<String, Boolean> ambiguous = new HashMap<>();
    private final Map<Class<?>, Long> sizes = new HashMap<>();

    public TypeSizes(Instrumentation vm, CoverageLog coverage) {
        this.vm = vm;
        this.coverage = coverage;
        for (Class<?> type : vm.getAllLoadedClasses()) {
            if (!type.isArray() && loaded.put(type.getName(), type) != null) {
                ambiguous.put(type.getName(), true);
            }
        }
    }

    /**
     * The size in bytes of the type as the allocating class resolves it. If that is unknown, records a failure and
     * returns 0.
     */
    public long of(SiteRegistry.Entry entry, String type) {
        Class<?> found = loaded.get(type);
        if (found == null || ambiguous.containsKey(type)) {
            found = seenBy(entry, type);
        }
        if (found == null) {
            coverage.failed(type, Coverage.Uncounted.CLASS_GONE);
            return 0;
        }
        Long size = sizes.get(found);
        if (size == null) {
            size = measured(found);
            sizes.put(found, size);
        }
        return size;
    }

    /** The size in bytes of a type that has just been instantiated, while the program is running. */
    public static long now(Instrumentation vm, CoverageLog coverage, SiteRegistry.Entry entry, String type) {
        Class<?> found = seenBy(entry, type);
        if (found == null) {
            // one that is hidden cannot be asked for by its name
            return new TypeSizes(vm, coverage).of(entry, type);
        }
        try {
            return size(vm, found);
        } catch (InstantiationException | LinkageError e) {
            return 0;
        }
    }

    private static long size(Instrumentation vm, Class<?> type) throws InstantiationException {
        // an initialiser that has made some may have failed, or may be running the whole service
        return PostageLayout.isInitialized(type)
                ? vm.getObjectSize(PostageLayout.blankInstance(type))
                : FieldSizes.of(type);
    }

    private static Class<?> seenBy(SiteRegistry.Entry entry, String type) {
        ClassLoader loader = entry.loader().get();
        if (entry.hasLoader() && loader == null) {
            return null;
        }
        try {
            return Class.forName(type, false, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            return null;
        }
    }

    private long measured(Class<?> type) {
        try {
            return size(vm, type);
        } catch (InstantiationException | LinkageError e) {
            coverage.failed(type.getName(), "the size of its instances could not be read: " + e.getMessage());
            return 0;
        }
    }
}
