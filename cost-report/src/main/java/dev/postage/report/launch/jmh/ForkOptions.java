package dev.postage.report.launch.jmh;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the JVM options of a benchmark's {@code @Fork} into those that its code may depend on, and those that tune the compilers or
 * the collector. The latter would override the flags that make counts exact.
 */
record ForkOptions(List<String> passed, List<String> dropped) {
    private static final Pattern NEEDED = Pattern.compile("(?s)-D.*|--.*|-[ed]s?a(:.*)?|-(en|dis)able\\w*assertions.*"
            + "|-javaagent:.*|-Xbootclasspath/a:.*|-XX:MaxDirectMemorySize=.*|-XX:[+-]CompactStrings");

    private static final Pattern HEAP = Pattern.compile("(?i)-Xmx([0-9]{1,6})([mg])");

    /** A smaller heap than Postage's would only add collections. */
    private static final long USUAL_HEAP_MB = 1024;

    /** Above this, references double in size. */
    private static final long MAX_HEAP_MB = 31 * 1024;

    static ForkOptions of(List<String> options) {
        List<String> passed = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        List<String> last = dropped;
        for (String option : options) {
            // any other word is the value of the option before it
            if (option.startsWith("-")) {
                last = NEEDED.matcher(option).matches() || enlargesHeap(option) ? passed : dropped;
            }
            last.add(option);
        }
        return new ForkOptions(List.copyOf(passed), List.copyOf(dropped));
    }

    private static boolean enlargesHeap(String option) {
        Matcher heap = HEAP.matcher(option);
        long megabytes =
                heap.matches() ? Long.parseLong(heap.group(1)) * (heap.group(2).equalsIgnoreCase("g") ? 1024 : 1) : 0;
        return megabytes > USUAL_HEAP_MB && megabytes <= MAX_HEAP_MB;
    }
}
