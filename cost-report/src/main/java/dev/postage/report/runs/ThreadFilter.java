package dev.postage.report.runs;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects, by name, the threads whose work is counted.
 *
 * @param globs names of wanted threads; empty means every thread but the JVM's own service threads
 * @param deliverers {@linkplain #pool pools} of the threads that handle deliveries, where these are wanted; none before a run
 *     has said which they are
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

    /** What numbers are in names of threads is another one for each thread of a pool, or in each run. */
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    public ThreadFilter {
        globs = List.copyOf(globs);
        deliverers = deliverers.map(Set::copyOf);
    }

    /** Threads by name alone. */
    public ThreadFilter(List<Glob> globs) {
        this(globs, Optional.empty());
    }

    /** Every thread but the JVM's own service threads. */
    public static ThreadFilter standard() {
        return new ThreadFilter(List.of());
    }

    /**
     * The threads that enter a delivery point, with all others of their pools; every thread where none does.
     */
    public static ThreadFilter delivering() {
        return new ThreadFilter(List.of(), Optional.of(Set.of()));
    }

    /**
     * The threads whose name fits one of the patterns.
     *
     * @param patterns as in {@link Glob}; empty gives {@link #standard()}
     */
    public static ThreadFilter of(List<String> patterns) {
        return new ThreadFilter(patterns.stream().map(Glob::new).toList());
    }

    /** The name of a thread with {@code #} for each number in it: the same for all threads of a pool. */
    public static String pool(String threadName) {
        return NUMBER.matcher(threadName).replaceAll("#");
    }

    /** The same filter for a run in which these threads entered a delivery point. */
    ThreadFilter knowing(Collection<String> threadNames) {
        return new ThreadFilter(
                globs,
                deliverers.map(
                        none -> threadNames.stream().map(ThreadFilter::pool).collect(Collectors.toSet())));
    }

    /** Whether a thread of this name is counted. */
    public boolean includes(String threadName) {
        if (deliverers.isPresent() && !deliverers.get().isEmpty()) {
            return deliverers.get().contains(pool(threadName));
        }
        return globs.isEmpty() ? !isService(threadName) : globs.stream().anyMatch(glob -> glob.matches(threadName));
    }

    /** Whether threads are selected by whether they handle deliveries. */
    public boolean isByDeliveries() {
        return deliverers.isPresent();
    }

    /** Whether every name fits, those of the JVM's own threads too. */
    boolean includesAll() {
        return globs.stream().anyMatch(glob -> glob.pattern().equals("*"));
    }

    /** Whether it is one of the JVM's own threads. */
    public static boolean isService(String threadName) {
        return SERVICE_THREADS.contains(threadName);
    }

    /** Whether every thread of the program is selected. */
    public boolean isStandard() {
        return globs.isEmpty() && deliverers.filter(names -> !names.isEmpty()).isEmpty();
    }
}
