package dev.postage.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The test JVM's limits on heap and stack, adapted to a JVM whose code is instrumented. The last option of each kind wins. */
final class MemoryOptions {
    private static final long MEGABYTE = 1L << 20;

    /** The heap of a measured JVM unless the program asks for another. */
    private static final long DEFAULT_HEAP = 1024 * MEGABYTE;

    /** The agent needs room for its counters and for the classes that it instruments. */
    private static final long SMALLEST_HEAP = 256 * MEGABYTE;

    /** Beyond this, references take eight bytes, and objects have other sizes than on other machines. */
    private static final long LARGEST_HEAP = 31 * 1024 * MEGABYTE;

    /** The stack of a measured JVM's threads unless the program asks for more. */
    private static final long DEFAULT_STACK = 4 * MEGABYTE;

    /** HotSpot refuses more. */
    private static final long LARGEST_STACK = 1024 * MEGABYTE;

    /** Instrumented methods take up to this many times the stack. */
    private static final int STACK_FACTOR = 4;

    private static final Pattern SIZE =
            Pattern.compile("(-Xmx|-XX:MaxHeapSize=|-Xss|-XX:ThreadStackSize=)([0-9]{1,15})([kKmMgGtT]?)");
    private static final Pattern SHARE = Pattern.compile("-XX:MaxRAM(Percentage|Fraction)?=.*");

    private String heapOption = "";
    private long heapBytes = DEFAULT_HEAP;
    private long stackBytes;

    /** Takes note of the option if it sets one of the limits, and returns whether it does. */
    boolean accepts(String option) {
        if (SHARE.matcher(option).matches()) {
            if (heapOption.isEmpty()) {
                heapOption = option;
                heapBytes = Runtime.getRuntime().maxMemory();
            }
            return true;
        }
        Matcher size = SIZE.matcher(option);
        if (!size.matches()) {
            return false;
        }
        long bytes = bytes(size.group(2), size.group(3));
        switch (size.group(1)) {
            case "-Xss" -> stackBytes = bytes;
            case "-XX:ThreadStackSize=" -> stackBytes = bytes * 1024;
            default -> {
                heapOption = option;
                heapBytes = bytes;
            }
        }
        return true;
    }

    /** The options that override the measured JVM's defaults. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        long megabytes = heap() / MEGABYTE;
        if (heap() < DEFAULT_HEAP) {
            // the same proportions as the default: a heap that never grows, and is collected as late as possible
            words.add("-Xms" + megabytes + "m");
            words.add("-Xmn" + megabytes * 3 / 4 + "m");
        }
        if (heap() != DEFAULT_HEAP) {
            words.add("-Xmx" + megabytes + "m");
        }
        if (STACK_FACTOR * stackBytes > DEFAULT_STACK) {
            words.add("-Xss" + Math.min(LARGEST_STACK, STACK_FACTOR * stackBytes) / 1024 + "k");
        }
        return words;
    }

    /** The option that the measured JVM cannot follow, with what it has instead; empty if there is none. */
    List<String> unmet() {
        return heap() == heapBytes ? List.of() : List.of(heapOption + " (its heap was " + heap() / MEGABYTE + " MB)");
    }

    private long heap() {
        return Math.max(SMALLEST_HEAP, Math.min(LARGEST_HEAP, heapBytes));
    }

    private static long bytes(String number, String unit) {
        int shift = unit.isEmpty() ? 0 : 10 * ("kmgt".indexOf(unit.toLowerCase(Locale.ROOT)) + 1);
        return Long.parseLong(number) << shift;
    }
}
