package dev.postage.report.profile;

import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.GeneratedClassNames;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the format that most profilers can write: a line for each stack, with its frames separated by semicolons, then
 * a space and a number. The file does not say what the numbers count, so they are stored as instructions.
 */
final class CollapsedStacks {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,15}(\\.[0-9]{0,20})?");

    /**
     * A class, a method, and perhaps its parameters or descriptor. A line, a bytecode index and the kind of frame may
     * follow, as in {@code :12@3_[j]}.
     */
    private static final Pattern JAVA_METHOD =
            Pattern.compile("(?<class>(?:[\\w$./]*[./])?[A-Z][\\w$]*)(?:\\.|:::)(?<name><?[\\w$]+>?)"
                    + "(?<signature>\\([^()]*\\)[\\w$/\\[|]*?)?(?::-?\\d+)?(?:@-?\\d+)?(?:_\\[\\w])?");

    /** What a stack trace has in place of parameters. */
    private static final Pattern SOURCE =
            Pattern.compile("\\((?:[\\w$-]+\\.(?:java|kt|scala|groovy)|.*:-?\\d+|Native Method|Unknown Source)\\)");

    /** A class in a descriptor. async-profiler now ends it with a bar, but used to keep the separator of frames. */
    private static final Pattern DESCRIBED_CLASS = Pattern.compile("(?<=[()])(?:[BCDFIJSZ\\[]*+L[\\w$/]++;)++");

    private static final int LONGEST_METHOD = 1_000;

    /** A page is exact up to about nine times as much. */
    private static final long MAX_TOTAL = 1_000_000_000_000_000L;

    /** The share of the total that rounding may move. */
    private static final double MOST_ROUNDED = 0.01;

    private final CallTreeBuilder builder = new CallTreeBuilder();
    private final Map<String, MethodKey> methods = new HashMap<>();

    private CollapsedStacks() {}

    /**
     * @param file its name in messages
     * @throws IOException if a line is no stack, or there is none
     */
    static CallTree parse(Path file, String text) throws IOException {
        CollapsedStacks stacks = new CollapsedStacks();
        List<String> lines = text.lines().map(String::stripTrailing).toList();
        boolean allHaveTwoNumbers = true;
        long total = 0;
        double rounded = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            int start = numberAtEnd(line);
            if (start < 0) {
                throw new IOException(file + ", line " + (i + 1) + ": this is not a collapsed stack, such as"
                        + " 'Shop.main;Shop.price 100'. Name a profile in that format, or a .tree file");
            }
            BigDecimal number = new BigDecimal(line.substring(start));
            long value = number.setScale(0, RoundingMode.HALF_UP).longValueExact();
            rounded += Math.abs(number.doubleValue() - (double) value);
            total += Math.abs(value);
            if (total > MAX_TOTAL) {
                throw new IOException(file + ", line " + (i + 1) + ": the numbers add up to more than " + MAX_TOTAL
                        + ". Write the profile in a larger unit");
            }
            String stack = line.substring(0, start).strip();
            allHaveTwoNumbers &= numberAtEnd(stack) >= 0;
            stacks.add(stack.isEmpty() ? "[unknown]" : stack, value);
        }
        if (rounded > MOST_ROUNDED * total) {
            throw new IOException(
                    file
                            + " has fractions that are too large a part of it to be rounded. Write the profile in a smaller unit");
        }
        if (total == 0) {
            throw new IOException(file + " has no stack with a count. Check that the profiler has recorded anything");
        }
        if (allHaveTwoNumbers) {
            throw new IOException(file + " has two numbers on each line, so it is a difference already. Give the two"
                    + " profiles to --diff");
        }
        return stacks.builder.build();
    }

    /** Where the last word begins, if it is a number and not the only word; otherwise -1. */
    private static int numberAtEnd(String line) {
        int start = Math.max(line.lastIndexOf(' '), line.lastIndexOf('\t')) + 1;
        return start > 0 && NUMBER.matcher(line.substring(start)).matches() ? start : -1;
    }

    private void add(String stack, long value) {
        int call = -1;
        String frames = DESCRIBED_CLASS
                .matcher(stack)
                .replaceAll(classes -> Matcher.quoteReplacement(classes.group().replace(';', '|')));
        for (String frame : frames.split(";", -1)) {
            call = builder.call(call, methods.computeIfAbsent(frame, CollapsedStacks::method));
        }
        builder.add(call, new Counts(value, 0, 0));
    }

    /** Any other frame keeps its text, as a thread does. */
    private static MethodKey method(String frame) {
        Matcher java = JAVA_METHOD.matcher(GeneratedClassNames.normalised(frame));
        if (frame.length() > LONGEST_METHOD || !java.matches()) {
            return new MethodKey(frame, "", "");
        }
        String signature = java.group("signature");
        boolean known = signature != null && !SOURCE.matcher(signature).matches();
        return new MethodKey(
                java.group("class").replace('/', '.'),
                java.group("name"),
                known ? signature.replace('|', ';') : "(..)");
    }
}
