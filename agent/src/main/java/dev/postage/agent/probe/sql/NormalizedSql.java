package dev.postage.agent.probe.sql;

/** Collects the tokens of a normalised statement. It puts single spaces between them, and drops repeated elements of lists. */
final class NormalizedSql {
    private final char[] text;
    private int length;
    private boolean spacePending;

    /** The innermost parentheses or brackets, or the whole statement. */
    private Group group = new Group(null, false);

    /** @param capacity the length of the original text, which normalising never increases */
    NormalizedSql(int capacity) {
        this.text = new char[capacity];
    }

    private static final class Group {
        final Group outer;

        /** Whether values are expected here, rather than names. */
        boolean holdsValues;

        /** Whether an element that repeats the one before it is dropped. */
        boolean collapses;

        /** Whether it holds a query whose {@code from} is still to come. */
        boolean awaitsFrom;

        /** Where the current element and the one before it start; -1 if there is none. */
        int element = -1;

        int previous = -1;

        /** The position of the comma between the current element and the one before it. */
        int comma;

        Group(Group outer, boolean holdsValues) {
            this.outer = outer;
            this.holdsValues = holdsValues;
        }
    }

    void space() {
        spacePending = length > 0 && last() != '(';
    }

    void append(char c) {
        if (spacePending) {
            text[length++] = ' ';
            spacePending = false;
        }
        if (group.element < 0) {
            group.element = length;
        }
        text[length++] = c < ' ' ? ' ' : c;
    }

    /** @param list whether the parenthesis or bracket opens a list of values of any length */
    void open(char c, boolean list) {
        append(c);
        group = new Group(group, list || group.holdsValues);
        group.collapses = list;
    }

    void close(char c) {
        if (group.outer != null) {
            dropRepeatedElement();
            group = group.outer;
        }
        spacePending = false;
        append(c);
    }

    void comma() {
        dropRepeatedElement();
        group.previous = group.element;
        group.comma = length;
        spacePending = false;
        append(',');
        group.element = -1;
    }

    /** The rows of a {@code VALUES} clause follow. */
    void beginRows() {
        group.holdsValues = true;
        group.collapses = true;
        group.element = -1;
        group.previous = -1;
    }

    /** A clause follows that is not a list of values. */
    void endList() {
        dropRepeatedElement();
        group.holdsValues = false;
        group.collapses = false;
    }

    /** A query begins. */
    void beginQuery() {
        group.awaitsFrom = true;
    }

    /** The word {@code from} follows. Returns whether it is the first one of a query. */
    boolean beginFrom() {
        boolean first = group.awaitsFrom;
        group.awaitsFrom = false;
        return first;
    }

    /** Whether the next token starts an element of a list or row of values. */
    boolean expectsListElement() {
        return group.holdsValues && group.element < 0;
    }

    /** The last character, or 0 if there is none. */
    char last() {
        return length == 0 ? 0 : text[length - 1];
    }

    String finish() {
        dropRepeatedElement();
        return new String(text, 0, last() == ';' ? length - 1 : length).trim();
    }

    private void dropRepeatedElement() {
        if (group.collapses && group.previous >= 0 && group.element >= 0 && repeatsPrevious()) {
            length = group.comma;
            group.element = group.previous;
            group.previous = -1;
        }
    }

    private boolean repeatsPrevious() {
        boolean same = length - group.element == group.comma - group.previous;
        for (int i = 0; same && group.element + i < length; i++) {
            same = text[group.element + i] == text[group.previous + i];
        }
        return same;
    }
}
