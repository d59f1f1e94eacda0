package dev.postage.agent.library;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps the line numbers of a Kotlin class to its source, by the class's source map (JSR 45).
 *
 * <p>The compiler numbers inlined code beyond the end of the file. Such code is attributed to the line of its call,
 * which the stratum {@code KotlinDebug} has. A crossinline lambda has no call: it is compiled into a copy of the inline
 * function's class, which names that function's file, and only the stratum {@code Kotlin} says where the lambda was
 * written.
 */
public final class InlinedLines {
    private static final int MAX_DIGITS = 6;

    private final String className;
    private final String file;
    private final List<Range> ranges = new ArrayList<>();
    private String ownFile;

    /**
     * A run of {@code count} lines of the class file, starting with {@code first}. All map to one source line, unless
     * they {@code advance}.
     */
    private record Range(int first, int count, String file, int line, boolean advance) {}

    /**
     * Reads a source map. Anything that is not understood is ignored.
     *
     * @param className with slashes
     * @param file the attribute {@code SourceFile}
     * @param sourceMap the attribute {@code SourceDebugExtension}
     */
    public InlinedLines(String className, String file, String sourceMap) {
        this.className = className;
        this.file = file;
        ownFile = file;
        read(sourceMap, "*S KotlinDebug\n", false);
        read(sourceMap, "*S Kotlin\n", true);
    }

    private void read(String sourceMap, String stratum, boolean advance) {
        Map<Integer, String> files = new HashMap<>();
        String section = "";
        String previous = "";
        int start = sourceMap.indexOf(stratum);
        start = start < 0 ? sourceMap.length() : start + stratum.length();
        while (start < sourceMap.length() && !sourceMap.startsWith("*S", start)) {
            int end = sourceMap.indexOf('\n', start);
            end = end < 0 ? sourceMap.length() : end;
            String entry = sourceMap.substring(start, end);
            if (entry.startsWith("*")) {
                section = entry;
            } else if (section.equals("*L")) {
                addRange(entry, files, advance);
            } else if (previous.startsWith("+ ")) {
                files.put(number(previous, 2), fileOf(previous.substring(previous.indexOf(' ', 2) + 1), entry));
            }
            previous = entry;
            start = end + 1;
        }
    }

    /** @param owner the class that was compiled from the file */
    private String fileOf(String name, String owner) {
        if (className.startsWith(owner.concat("$"))) {
            ownFile = name;
        }
        String folder = owner.substring(0, owner.lastIndexOf('/') + 1);
        if (folder.equals(className.substring(0, className.lastIndexOf('/') + 1))) {
            return name;
        }
        return folder.concat(name);
    }

    /** Adds an entry of the form {@code line#file[,repeats]:first[,increment]}. */
    private void addRange(String entry, Map<Integer, String> files, boolean advance) {
        int colon = entry.indexOf(':');
        if (colon > 0) {
            String input = entry.substring(0, colon);
            String output = entry.substring(colon + 1);
            String source = files.getOrDefault(number(input, input.indexOf('#') + 1), file);
            ranges.add(new Range(number(output, 0), factor(input) * factor(output), source, number(input, 0), advance));
        }
    }

    private static int factor(String side) {
        int comma = side.indexOf(',');
        return comma < 0 ? 1 : number(side, comma + 1);
    }

    private static int number(String text, int start) {
        int number = 0;
        for (int i = start; i < text.length() && i < start + MAX_DIGITS; i++) {
            char digit = text.charAt(i);
            if (digit < '0' || digit > '9') {
                break;
            }
            number = 10 * number + digit - '0';
        }
        return number;
    }

    /** The name of the file whose code the class was compiled for. */
    public String ownFile() {
        return ownFile;
    }

    /**
     * The source file of a line number in the class file, prefixed with its package's folders if the class is in
     * another package.
     */
    public String sourceFile(int line) {
        return rangeOf(line).file();
    }

    /** The line in that file. */
    public int sourceLine(int line) {
        Range range = rangeOf(line);
        return range.advance() ? range.line() + line - range.first() : range.line();
    }

    private Range rangeOf(int line) {
        for (int i = 0; i < ranges.size(); i++) {
            Range range = ranges.get(i);
            if (line >= range.first() && line - range.first() < range.count()) {
                return range;
            }
        }
        return new Range(line, 1, file, line, false);
    }
}
