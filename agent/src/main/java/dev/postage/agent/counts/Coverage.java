package dev.postage.agent.counts;

import java.util.List;

/**
 * Which classes the counts cover.
 *
 * @param classes classes whose methods were counted, including hidden classes
 * @param methods methods of those classes
 * @param hiddenCounted hidden classes counted
 * @param hiddenUncounted hidden classes that existed before the agent or could not be counted
 * @param excluded classes left out on purpose, with the reason
 * @param failed classes that could not be counted, with the reason; if there are any, the counts are lower bounds
 */
public record Coverage(
        long classes,
        long methods,
        long hiddenCounted,
        long hiddenUncounted,
        List<Uncounted> excluded,
        List<Uncounted> failed) {

    public Coverage {
        excluded = List.copyOf(excluded);
        failed = List.copyOf(failed);
    }

    /**
     * A class that is not counted, or counted only in part.
     *
     * @param className binary name with dots; one method is named as {@code class#method(descriptor)}
     * @param reason one sentence
     */
    public record Uncounted(String className, String reason) {
        /** In place of a class, for stack overflows. */
        public static final String STACK = "(the stack of a thread)";

        /** The reason for a class that was unloaded before its size was known. */
        public static final String CLASS_GONE =
                "the size of its instances could not be read at exit: the class is gone";

        /** Whether this affects the totals of the JVM, but only those tests that {@link CodeCounts.Point#problem} names. */
        public boolean isTransient() {
            return className.equals(STACK) || reason.equals(CLASS_GONE);
        }
    }
}
