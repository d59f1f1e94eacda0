package dev.postage.agent.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The output of {@code GC.class_histogram}. A row looks like {@code 12:  345  8280  java.lang.String (java.base@17)}.
 *
 * @param text as the JVM printed it
 */
record ClassHistogram(String text) {
    private static final Size NONE = new Size(0, 0);

    /** The instances of all classes by name; classes of one name from different loaders are added up. */
    Map<String, Size> sizes() {
        Map<String, Size> sizes = new LinkedHashMap<>();
        Cursor cursor = new Cursor(text.toCharArray());
        for (; cursor.hasMore(); cursor.skipLine()) {
            if (cursor.skipRank()) {
                long objects = cursor.number();
                long bytes = cursor.number();
                String name = cursor.name();
                Size others = sizes.getOrDefault(name, NONE);
                sizes.put(name, new Size(others.objects() + objects, others.bytes() + bytes));
            }
        }
        return sizes;
    }

    /** The instances of one class of {@code java.base}. Much faster than {@link #sizes}. */
    Size ofBaseClass(String name) {
        int end = text.indexOf(" " + name + " (java.base");
        if (end < 0) {
            return NONE;
        }
        Cursor row =
                new Cursor(text.substring(text.lastIndexOf('\n', end) + 1, end).toCharArray());
        return row.skipRank() ? new Size(row.number(), row.number()) : NONE;
    }

    /** Works on an array, because the methods of {@code String} are instrumented and the text has up to a megabyte. */
    private static final class Cursor {
        private final char[] chars;
        private int position;

        Cursor(char[] chars) {
            this.chars = chars;
        }

        boolean hasMore() {
            return position < chars.length;
        }

        /** Whether the line is a row, rather than a heading or the total. */
        boolean skipRank() {
            boolean row = number() > 0 && at(0) == ':';
            position += row ? 1 : 0;
            return row;
        }

        long number() {
            skipSpaces();
            long number = 0;
            while (at(0) >= '0' && at(0) <= '9') {
                number = 10 * number + (chars[position++] - '0');
            }
            return number;
        }

        /** Reads up to the module or the end of the line. A class name may contain spaces. */
        String name() {
            skipSpaces();
            int start = position;
            while (at(0) != '\n' && at(0) != '\r' && !(at(0) == ' ' && at(1) == '(')) {
                position++;
            }
            return new String(chars, start, position - start);
        }

        void skipLine() {
            while (at(0) != '\n') {
                position++;
            }
            position++;
        }

        private void skipSpaces() {
            while (at(0) == ' ') {
                position++;
            }
        }

        private char at(int ahead) {
            return position + ahead < chars.length ? chars[position + ahead] : '\n';
        }
    }
}
