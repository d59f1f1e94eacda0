package dev.postage.agent.library;

import java.util.List;

/** Recognises the frames in which a library calls a function for each element. Thread-safe. */
public final class LibraryLoops {
    /** Other libraries have loops too, but over their own listeners, filters and columns. */
    private static final ClassPrefixes COLLECTIONS = new ClassPrefixes(List.of(
            "java.util",
            "java.lang.Iterable",
            "kotlin.collections",
            "kotlin.sequences",
            "scala.collection",
            "org.codehaus.groovy.runtime",
            "com.google.common.collect",
            "io.vavr.collection",
            "org.eclipse.collections",
            "org.springframework.data.domain",
            "org.springframework.data.util"));

    private static final String LOOPS =
            " forEach forEachRemaining removeIf replaceAll sort foreach map filter flatMap each collect"
                    + " calcNext ensureItemIterator computeNext joinTo ";

    /** A loop calls these to get its elements, which loads a lazy collection once. */
    private static final String SUPPLYING =
            " iterator listIterator spliterator hasNext next size isEmpty toArray entrySet ";

    private LibraryLoops() {}

    /**
     * The frame of the function that a call runs for each element; -1 if the call is not a loop.
     *
     * @param stack the innermost frame first
     * @param caller the index of the frame that makes the call
     * @param next the index of the nearest frame of the main code above it; -1 for none
     */
    public static int functionBelow(StackTraceElement[] stack, int caller, int next) {
        boolean loops = false;
        boolean hasElement = false;
        int frame = caller - 1;
        for (; frame > next && COLLECTIONS.contains(stack[frame].getClassName().replace('.', '/')); frame--) {
            loops |= isLoop(stack[frame]);
            hasElement |= isStage(stack[frame]);
        }
        if (loops && frame >= 0 && (hasElement || frame == next || !has(SUPPLYING, stack[frame].getMethodName()))) {
            return frame;
        }
        boolean mapsRows = next >= 0
                && stack[next + 1].getClassName().startsWith("org.springframework.jdbc.core.")
                && stack[next + 1].getClassName().matches(".*Row(Mapper|CallbackHandler)ResultSetExtractor")
                && has(" query list set ", stack[caller - 1].getMethodName());
        return mapsRows ? next : -1;
    }

    /** Whether a frame is a stage of a stream that has been given an element. */
    public static boolean isStage(StackTraceElement frame) {
        return frame.getClassName().startsWith("java.util.stream.")
                && frame.getMethodName().equals("accept");
    }

    private static boolean isLoop(StackTraceElement frame) {
        String type = frame.getClassName();
        if (type.startsWith("java.util.stream.")) {
            return isStage(frame)
                    || type.contains("SortedOps")
                    || (type.endsWith("$Head") && frame.getMethodName().startsWith("forEach"));
        }
        return !type.startsWith("java.util.Optional")
                && (has(LOOPS, frame.getMethodName()) || type.contains("Transform"));
    }

    private static boolean has(String words, String word) {
        return words.contains(" " + word + " ");
    }
}
