package dev.postage.report.launch.programs;

import java.lang.ref.SoftReference;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Leaks through references that a heap dump leaves out, or that are not strong. */
public final class IndirectlyLeaky {
    private static final ClassValue<List<long[]>> LISTS = new ClassValue<>() {
        @Override
        protected List<long[]> computeValue(Class<?> type) {
            return new ArrayList<>();
        }
    };
    private static final ClassValue<SoftReference<Cache>> CACHES = new ClassValue<>() {
        @Override
        protected SoftReference<Cache> computeValue(Class<?> type) {
            return new SoftReference<>(new Cache());
        }
    };
    private static final Map<Object, Object[]> WEAK_KEYS = new WeakHashMap<>();
    private static final Class<?> PLUGIN = Proxy.newProxyInstance(
                    new Loader(), new Class<?>[0], (proxy, method, arguments) -> null)
            .getClass();

    private IndirectlyLeaky() {}

    static final class Cache {
        final List<long[]> entries = new ArrayList<>();
    }

    static final class Loader extends ClassLoader {
        final List<long[]> resources = new ArrayList<>();
    }

    /** Its value keeps it alive for as long as the class. */
    static final class Abandoned extends ClassValue<Object> {
        @Override
        protected Object computeValue(Class<?> type) {
            return this;
        }
    }

    public static void main(String[] arguments) {
        for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
            handle();
        }
    }

    static void handle() {
        LISTS.get(String.class).add(new long[8]);
        CACHES.get(String.class).get().entries.add(new long[8]);
        var unused = new Abandoned().get(Cache.class);
        ((Loader) PLUGIN.getClassLoader()).resources.add(new long[8]);
        Object key = new Object();
        WEAK_KEYS.put(key, new Object[] {key});
    }
}
