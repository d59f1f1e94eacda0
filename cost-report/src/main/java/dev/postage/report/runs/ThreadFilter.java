package dev.postage.report.runs;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ThreadNames;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects, by name, the threads whose work is counted.
 *
 * @param globs patterns for the thread names; empty selects every thread except the JVM's own service threads
 * @param deliverers the {@linkplain #pool pools} of the threads that handle deliveries, if those are to be selected;
 *     none until a run has identified them
 */
public record ThreadFilter(List<Glob> globs, Optional<Set<String>> deliverers) {
    private static final Set<String> SERVICE_THREADS = Set.of(
            "Reference Handler",
            "Finalizer",
            "Signal Dispatcher",
            "Common-Cleaner",
            "Notification Thread",
            "Attach Listener",
            "DestroyJavaVM");

    /** The numbers in thread names differ within a pool, and from run to run. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    public ThreadFilter {
        globs = List.copyOf(globs);
        deliverers = deliverers.map(Set::copyOf);
    }

    /** Selects every thread except the JVM's own service threads. */
    public static ThreadFilter standard() {
        return new ThreadFilter(List.of(), Optional.empty());
    }

    /**
     * Selects the threads that enter a delivery point, and the rest of their pools; or every thread, if none enters
     * one.
     */
    public static ThreadFilter delivering() {
        return new ThreadFilter(List.of(), Optional.of(Set.of()));
    }

    /**
     * Selects the threads whose name matches one of the patterns.
     *
     * @param patterns as in {@link Glob}; empty gives {@link #standard()}
     */
    public static ThreadFilter of(List<String> patterns) {
        return new ThreadFilter(patterns.stream().map(Glob::new).toList(), Optional.empty());
    }

    /** The name of a thread with {@code #} in place of each number, which is the same for all threads of a pool. */
    public static String pool(String threadName) {
        return NUMBER.matcher(threadName).replaceAll("#");
    }

    /** The same filter for a run in which these threads entered a delivery point. */
    ThreadFilter withDeliverers(Collection<String> threadNames) {
        return new ThreadFilter(
                globs,
                deliverers.map(_ -> threadNames.stream().map(ThreadFilter::pool).collect(Collectors.toSet())));
    }

    /** Whether a thread of this name is counted. */
    public boolean includes(String threadName) {
        if (isOutside(threadName)) {
            return false;
        }
        if (deliverers.isPresent() && !deliverers.get().isEmpty()) {
            return deliverers.get().contains(pool(threadName));
        }
        return globs.isEmpty() ? !isService(threadName) : globs.stream().anyMatch(glob -> glob.matches(threadName));
    }

    /** Whether threads are selected by whether they handle deliveries. */
    public boolean isByDeliveries() {
        return deliverers.isPresent();
    }

    /** Whether a pattern names the work of requests, which the agent then has to list like threads. */
    public boolean namesRequests() {
        return globs.stream().anyMatch(glob -> glob.pattern().startsWith(ServiceCounts.THREAD_PREFIX));
    }

    /** Whether every thread is selected, including the JVM's own. */
    boolean includesAll() {
        return globs.stream().anyMatch(glob -> glob.pattern().equals("*"));
    }

    /** Whether a thread is one of the JVM's own threads. */
    public static boolean isService(String threadName) {
        return SERVICE_THREADS.contains(threadName.replace(ThreadNames.OUTSIDE, ""));
    }

    /** Whether the name stands for what a thread ran outside the {@code inside} methods, which is never counted. */
    static boolean isOutside(String threadName) {
        return threadName.endsWith(ThreadNames.OUTSIDE);
    }

    /** Whether every thread of the program is selected. */
    public boolean isStandard() {
        return globs.isEmpty() && deliverers.filter(names -> !names.isEmpty()).isEmpty();
    }
}
