package dev.postage.report.launch.jmh;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the JVM options of a benchmark's {@code @Fork} into those that its code may depend on, and those that tune the compilers or
 * the collector. The latter would override the flags that make counts exact.
 */
record ForkOptions(List<String> passed, List<String> dropped) {
    private static final Pattern NEEDED = Pattern.compile("(?s)-D.*|--.*|-[ed]s?a(:.*)?|-(en|dis)able\\w*assertions.*"
            + "|-javaagent:.*|-Xbootclasspath/a:.*|-XX:MaxDirectMemorySize=.*|-XX:[+-]CompactStrings"
            + "|-p|-XX:(AutoBoxCacheMax|MaxJavaStackTraceDepth)=.*"
            + "|-XX:[+-](StackTraceInThrowable|AllowRedefinitionToAddDeleteMethods)");

    private static final String SIZE = "([0-9]{1,15})([kKmMgG]?)";
    private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)" + SIZE);
    private static final Pattern STACK = Pattern.compile("(?:-Xss|-XX:ThreadStackSize=)" + SIZE);

    /** Instrumented methods need up to four times the stack. */
    private static final int STACK_FACTOR = 4;

    /** Postage's own stack size already makes up for this one. */
    private static final long USUAL_STACK_KB = 1024;

    /** The JVM refuses more. */
    private static final long MAX_STACK_KB = 1024 * 1024;

    /** A smaller heap than Postage's would only add collections. */
    private static final long USUAL_HEAP_MB = 1024;

    /** Above this, references double in size. */
    private static final long MAX_HEAP_MB = 31 * 1024;

    static ForkOptions of(List<String> options) {
        List<String> passed = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        List<String> last = dropped;
        for (String option : options) {
            double stackKb = size(STACK, option) / (option.startsWith("-Xss") ? 1024 : 1);
            if (stackKb > USUAL_STACK_KB) {
                passed.add("-Xss" + (long) Math.min(STACK_FACTOR * stackKb, MAX_STACK_KB) + "k");
                continue;
            }
            // any other word is the value of the option before it
            if (option.startsWith("-")) {
                last = NEEDED.matcher(option).matches() || enlargesHeap(option) ? passed : dropped;
            }
            last.add(option);
        }
        return new ForkOptions(List.copyOf(passed), List.copyOf(dropped));
    }

    /** The option's number, multiplied as its suffix says; 0 for another kind of option. */
    private static double size(Pattern kind, String option) {
        Matcher size = kind.matcher(option);
        return size.matches()
                ? Long.parseLong(size.group(1))
                        * Math.pow(1024, " kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT)))
                : 0;
    }

    private static boolean enlargesHeap(String option) {
        double megabytes = size(HEAP, option) / 1024 / 1024;
        return megabytes > USUAL_HEAP_MB && megabytes <= MAX_HEAP_MB;
    }
}
