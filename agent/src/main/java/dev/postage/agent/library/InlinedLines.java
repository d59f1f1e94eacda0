package dev.postage.agent.library;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps the lines of inlined Kotlin functions, which the compiler numbers beyond the end of the file, to the line of their
 * call. The map is the stratum {@code KotlinDebug} of the class's source map (JSR 45).
 */
public final class InlinedLines {
    private static final String STRATUM = "*S KotlinDebug\n";
    private static final String LINES = "*L\n";
    private static final int MAX_DIGITS = 6;

    /** Each holds the first line in the class file, the number of lines, and the line of the call. */
    private final List<int[]> ranges = new ArrayList<>();

    /** Reads the attribute {@code SourceDebugExtension}. Anything that is not understood is ignored. */
    public InlinedLines(String sourceMap) {
        int stratum = sourceMap.indexOf(STRATUM);
        int section = stratum < 0 ? -1 : sourceMap.indexOf(LINES, stratum);
        int start = section < 0 ? sourceMap.length() : section + LINES.length();
        while (start < sourceMap.length() && sourceMap.charAt(start) != '*') {
            int end = sourceMap.indexOf('\n', start);
            end = end < 0 ? sourceMap.length() : end;
            add(sourceMap.substring(start, end));
            start = end + 1;
        }
    }

    /** An entry is {@code call#file[,repeats]:first[,increment]}. */
    private void add(String entry) {
        int colon = entry.indexOf(':');
        if (colon > 0) {
            String input = entry.substring(0, colon);
            String output = entry.substring(colon + 1);
            ranges.add(new int[] {number(output, 0), factor(input) * factor(output), number(input, 0)});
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

    /** The line of the source file that a line number of the class file stands for. */
    public int sourceLine(int line) {
        for (int i = 0; i < ranges.size(); i++) {
            int[] range = ranges.get(i);
            if (line >= range[0] && line - range[0] < range[1]) {
                return range[2];
            }
        }
        return line;
    }
}
