package dev.postage.report.document.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Breaks text into lines that fit a terminal. Continuation lines are indented. */
public final class LineBreaks {
    /** The width of everything that Postage prints. Only a path, a URL or a line to paste may exceed it. */
    public static final int COLUMNS = 120;

    public static final String HANGING_INDENT = "    ";

    /** A space, unless it is between a number and its unit, or inside short parentheses. */
    private static final Pattern BREAK = Pattern.compile("(?<![0-9]) (?![^()]{0,26}\\))");

    /** What the reader may want to paste: a command or an option in quotes, or a command that ends the text after a colon. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?<!\\S)'(?:postage |git |mvn |java |--)[^']*'\\S*|(?<=: )(?:postage|git|mvn|java) [a-z-].*");

    private LineBreaks() {}

    /** Wraps each line of a message. A line that is indented already is a quotation or a command, and stays whole. */
    public static List<String> of(String message) {
        return message.lines()
                .flatMap(line -> line.startsWith(" ") ? Stream.of(line) : wrap(line, COLUMNS).stream())
                .toList();
    }

    /** Wraps one line at a width, and omits nothing. */
    public static List<String> wrap(String text, int width) {
        return wrap(text, width, word -> word);
    }

    /** Wraps one line at a width. If it needs several lines, words other than paths and commands may be shortened. */
    public static List<String> wrap(String text, int width, UnaryOperator<String> shorten) {
        if (PlainText.width(text) <= width) {
            return List.of(text);
        }
        int room = width - HANGING_INDENT.length();
        List<String> words = new ArrayList<>();
        int start = 0;
        for (Matcher command = COMMAND.matcher(text); command.find(); start = command.end()) {
            words.addAll(words(text.substring(start, command.start()), room, shorten));
            words.add(command.group());
        }
        words.addAll(words(text.substring(start), room, shorten));
        return fill(words, width, HANGING_INDENT);
    }

    /**
     * Joins words or sentences into as few lines as possible, without breaking any. The indent precedes all lines but
     * the first.
     */
    public static List<String> fill(List<String> words, int width, String indent) {
        List<String> lines = new ArrayList<>();
        for (String word : words) {
            int last = lines.size() - 1;
            if (last >= 0 && PlainText.width(lines.get(last) + " " + word) <= width) {
                lines.set(last, lines.get(last) + " " + word);
            } else {
                lines.add((last < 0 ? "" : indent) + word);
            }
        }
        return lines;
    }

    private static List<String> words(String text, int room, UnaryOperator<String> shorten) {
        return text.isBlank()
                ? List.of()
                : BREAK.splitAsStream(text.strip())
                        .flatMap(word ->
                                PlainText.width(word) <= room ? Stream.of(word) : Stream.of(word.split(" ", -1)))
                        .flatMap(word -> word.contains("/") || word.contains("\\")
                                ? Stream.of(word)
                                : pieces(shorten.apply(word), room).stream())
                        .toList();
    }

    private static List<String> pieces(String word, int room) {
        List<String> pieces = new ArrayList<>();
        String rest = word;
        while (PlainText.width(rest) > room) {
            pieces.add(PlainText.fitting(rest, room));
            rest = rest.substring(pieces.getLast().length());
        }
        pieces.add(rest);
        return pieces;
    }
}
