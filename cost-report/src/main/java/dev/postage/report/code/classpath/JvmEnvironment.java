package dev.postage.report.code.classpath;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the environment variables that child JVMs get. Most are dropped, so that whatever happens to be set in a shell,
 * such as {@code JAVA_TOOL_OPTIONS}, cannot change a count.
 */
public final class JvmEnvironment {
    private static final List<String> KEPT = List.of("PATH", "HOME", "TMPDIR");
    /** The first is set on every Windows and nowhere else. Without it a program cannot open sockets. */
    private static final List<String> KEPT_ON_WINDOWS = List.of("SystemRoot", "Path", "TEMP", "TMP", "USERPROFILE");

    /** Proxy and cache settings, in either case. */
    private static final Set<String> FOR_DOWNLOADS =
            Set.of("http_proxy", "https_proxy", "ftp_proxy", "all_proxy", "no_proxy", "xdg_cache_home");

    private JvmEnvironment() {}

    /** The variables that a program needs to find files, with a fixed language and time zone. */
    public static SortedMap<String, String> cleared(Map<String, String> environment) {
        SortedMap<String, String> cleared = new TreeMap<>();
        SortedMap<String, String> inAnyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        inAnyCase.putAll(environment);
        boolean windows = inAnyCase.containsKey(KEPT_ON_WINDOWS.getFirst());
        Map<String, String> known = windows ? inAnyCase : environment;
        for (String name : windows ? KEPT_ON_WINDOWS : KEPT) {
            if (known.containsKey(name)) {
                cleared.put(name, known.get(name));
            }
        }
        cleared.put("LANG", "C.UTF-8");
        cleared.put("TZ", "UTC");
        return cleared;
    }

    /**
     * The {@linkplain #cleared cleared} environment with a single malloc arena. The JVM sorts symbols by their addresses,
     * and several arenas are laid out differently in each run. Only GNU libc reads the variable.
     */
    public static SortedMap<String, String> measured(Map<String, String> environment) {
        SortedMap<String, String> measured = cleared(environment);
        measured.put("MALLOC_ARENA_MAX", "1");
        return measured;
    }

    /** The {@linkplain #cleared cleared} environment with what a program needs to download a broker. */
    public static SortedMap<String, String> downloading(Map<String, String> environment) {
        SortedMap<String, String> all = new TreeMap<>(environment);
        all.keySet().removeIf(name -> !FOR_DOWNLOADS.contains(name.toLowerCase(Locale.ROOT)));
        all.putAll(cleared(environment));
        return all;
    }
}
