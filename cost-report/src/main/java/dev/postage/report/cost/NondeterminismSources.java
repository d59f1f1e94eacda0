package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Tally;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds methods whose results differ between JVMs: random numbers, times, identity hash codes, or the work of another
 * thread. Their own cost is constant while they make other methods vary, so the spread does not show them. The most
 * expensive one is reported for each cause.
 */
final class NondeterminismSources {
    private static final Pattern SOURCES = Pattern.compile(String.join(
            "|",
            "java\\.util\\.(Random|SplittableRandom|concurrent\\.ThreadLocalRandom)#(next\\w*|ints|longs|doubles)",
            "java\\.util\\.random\\.\\w+#next\\w*",
            "java\\.security\\.SecureRandom#(next\\w*|generateSeed)",
            "java\\.util\\.UUID#randomUUID",
            ".*\\.core\\.sym\\.\\w+#createRoot",
            "java\\.time\\.\\w+#(now|currentInstant|instant|millis)",
            "java\\.util\\.IdentityHashMap#\\w+",
            "java\\.lang\\.ProcessHandle(Impl)?#pid",
            ".*#getLocalPort",
            "java\\.io\\.File#list\\w*",
            "java\\.nio\\.file\\.Files#(list|walk\\w*|find|newDirectoryStream)",
            "java\\.util\\.Timer#sched",
            "java\\.util\\.concurrent\\.ScheduledThreadPoolExecutor#schedule\\w*",
            "java\\.lang\\.Thread#start"));

    private static final Pattern REFERENCES =
            Pattern.compile("java\\.lang\\.ref\\.\\w+#(<init>|get|refersTo|poll|remove)");

    /** Roughly how much a measured JVM allocates before its first garbage collection. */
    private static final long FIRST_COLLECTION_BYTES = 600_000_000;

    private NondeterminismSources() {}

    static List<Exactness.Suspect> of(Tally tally, List<MethodSpread> differing) {
        Set<MethodKey> known = differing.stream().map(MethodSpread::method).collect(Collectors.toSet());
        Map<Cause, Exactness.Suspect> costliest = new EnumMap<>(Cause.class);
        tally.methods().entrySet().stream()
                .filter(entry -> entry.getValue().instructions() > 0 && !known.contains(entry.getKey()))
                .filter(entry -> isSource(entry.getKey(), tally.total().bytes()))
                .sorted(Comparator.comparingLong((Map.Entry<MethodKey, Counts> entry) ->
                                entry.getValue().instructions())
                        .reversed())
                .map(entry -> suspect(entry.getKey(), Optional.empty()))
                .forEach(suspect -> costliest.putIfAbsent(suspect.cause(), suspect));
        return List.copyOf(costliest.values());
    }

    static Exactness.Suspect suspect(MethodKey method, Optional<String> caller) {
        return new Exactness.Suspect(method, CauseClassifier.of(method), caller);
    }

    private static boolean isSource(MethodKey method, long bytes) {
        String name = method.qualifiedName();
        return SOURCES.matcher(name).matches()
                || (bytes >= FIRST_COLLECTION_BYTES && REFERENCES.matcher(name).matches());
    }
}
