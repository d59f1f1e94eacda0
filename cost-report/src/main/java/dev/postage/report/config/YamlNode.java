package dev.postage.report.config;

import java.util.List;
import java.util.regex.Pattern;

/** A YAML value that remembers its position, so that errors can point at it. */
sealed interface YamlNode permits YamlNode.Text, YamlNode.Items, YamlMapping {
    /** The position at which this node begins. */
    Position position();

    /** Its path from the top, as in {@code scenarios[2].limits}; empty for the whole file. */
    String path();

    /**
     * A single value as it was written, without quotes.
     *
     * @param position where it begins
     * @param path from the top
     * @param text the value; empty for a key without one
     */
    record Text(Position position, String path, String text) implements YamlNode {
        private static final int LONGEST_SHOWN = 80;

        private static final Pattern PROGRAM_INPUT = Pattern.compile("\\.(env|jvm|arguments)($|[.\\[])");

        /** The value on one line of bounded length, unless it is passed to a program and so may be a secret. */
        private String shown() {
            if (!text.isEmpty() && PROGRAM_INPUT.matcher(path).find()) {
                return "***";
            }
            String line = text.replaceAll("\\p{Cntrl}", "?");
            return line.length() <= LONGEST_SHOWN ? line : line.substring(0, LONGEST_SHOWN) + "...";
        }
    }

    /**
     * A list.
     *
     * @param position where it begins
     * @param path from the top
     * @param items its parts in order
     */
    record Items(Position position, String path, List<YamlNode> items) implements YamlNode {
        public Items {
            items = List.copyOf(items);
        }
    }

    /** Describes this node in an error message. */
    default String kind() {
        return switch (this) {
            case Text text -> "the value '" + text.shown() + "'";
            case Items _ -> "a list";
            case YamlMapping _ -> "a section";
        };
    }
}
