package dev.postage.agent.boot;

/**
 * Decides whether a method that has the name of a {@code calls} metric implements the named method for a given receiver. The agent
 * works that out once for each class and descriptor, with counting muted; this class caches the answers.
 */
public abstract class PostageCallMatcher {
    /** A power of two. */
    private static final int BUCKETS = 1 << 11;

    /** Read and written without a lock: an answer that is lost in a race is worked out again. */
    private final PostageCallMatch[] answers = new PostageCallMatch[BUCKETS];

    /** Whether the instance method with this descriptor implements the named method in instances of the class. */
    protected abstract boolean implementsNamedMethod(Class<?> receiver, String descriptor);

    /**
     * Whether a {@code java.lang.reflect.Method} is the named method or implements it.
     *
     * @param receiver null for a static method
     */
    protected abstract boolean isNamedMethod(Object receiver, Object method);

    final boolean matches(Object receiver, String descriptor) {
        Class<?> type = receiver.getClass();
        int bucket = PostageTypes.hash(receiver) & BUCKETS - 1;
        for (PostageCallMatch answer = answers[bucket]; answer != null; answer = answer.next) {
            if (answer.isFor(type, descriptor)) {
                return answer.matches;
            }
        }
        PostageThread muted = PostageThreads.mute();
        try {
            boolean matches = implementsNamedMethod(type, descriptor);
            answers[bucket] = new PostageCallMatch(type, descriptor, matches, answers[bucket]);
            return matches;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    final boolean matchesMocked(Object receiver, Object method) {
        PostageThread muted = PostageThreads.mute();
        try {
            return isNamedMethod(receiver, method);
        } finally {
            PostageThreads.unmute(muted);
        }
    }
}
