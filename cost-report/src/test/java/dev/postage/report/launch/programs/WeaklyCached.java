package dev.postage.report.launch.programs;

import java.util.Map;
import java.util.WeakHashMap;

/** Each message caches a value for as long as its key lives. With a second argument, it also leaks a little. */
public final class WeaklyCached {

    private static final Map<Object, Object[]> BY_KEY = new WeakHashMap<>();

    private static Kept last = new Kept(null);

    private record Kept(Kept previous) {}

    private WeaklyCached() {}

    public static void main(String[] arguments) {
        for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
            handle(arguments.length > 1);
        }
    }

    @SuppressWarnings("ThreadLocalUsage") // its entry is meant to become stale
    static void handle(boolean leaks) {
        BY_KEY.put(new Object(), new Object[] {new long[200]});
        new ThreadLocal<long[]>().set(new long[100]);
        if (leaks) {
            last = new Kept(last);
        }
    }
}
