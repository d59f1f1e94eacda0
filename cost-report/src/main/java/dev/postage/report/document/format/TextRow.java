package dev.postage.report.document.format;

import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A row of a {@link TextTable}. If it is too wide, it continues on further lines, with each cell still in its column. */
final class TextRow {
    private static final int INDENT = LineBreaks.HANGING_INDENT.length();

    /** Wrapping a text in less room than this would make it hard to read. */
    static final int MIN_WRAPPED_WIDTH = 30;

    private final int room;
    private final int gap;
    private final Function<Text, String> paint;
    private final List<Slot> slots = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();

    /** The width of the last line. */
    private int used;

    /** @param width of its columns, which the text may exceed */
    private record Slot(Text text, int width, boolean rightAligned) {
        int textWidth() {
            return PlainText.width(text.plain());
        }

        int padding(int available) {
            return rightAligned ? Math.max(0, Math.min(width, available) - textWidth()) : 0;
        }
    }

    /** @param gap the spaces between columns */
    TextRow(int room, int gap, Function<Text, String> paint) {
        this.room = room;
        this.gap = gap;
        this.paint = paint;
    }

    void add(Text text, int width, boolean rightAligned) {
        slots.add(new Slot(text, width, rightAligned));
    }

    List<String> lines() {
        onOneLine();
        if (used > room) {
            onSeveralLines();
        }
        return List.copyOf(lines);
    }

    /** A text that exceeds its columns pushes the later ones to the right. */
    private void onOneLine() {
        newLine();
        int start = 0;
        for (Slot slot : slots) {
            put(slot.text(), start + slot.padding(slot.width()));
            start += Math.max(slot.width(), slot.textWidth()) + gap;
        }
    }

    private void onSeveralLines() {
        lines.clear();
        newLine();
        int start = 0;
        for (Slot slot : slots) {
            start = start > INDENT && start + slot.width() > room ? INDENT : start;
            wrap(slot.text(), start + slot.padding(room - start));
            start += slot.width() + gap;
        }
    }

    private void wrap(Text text, int column) {
        int left = room - column;
        boolean fits = PlainText.width(text.plain()) <= left
                || (left >= MIN_WRAPPED_WIDTH
                        && Stream.of(text.plain().split(" ", -1))
                                .allMatch(word -> PlainText.width(word) <= left - INDENT));
        int start = fits ? column : Math.min(column, INDENT);
        for (String part : LineBreaks.wrap(text.plain(), room - start)) {
            if (used > 0 && used + gap > start && !part.isEmpty()) {
                newLine();
            }
            put(Text.of(part).in(text.tone()), start);
        }
    }

    private void newLine() {
        lines.add("");
        used = 0;
    }

    private void put(Text text, int column) {
        if (!text.plain().isEmpty()) {
            int last = lines.size() - 1;
            lines.set(last, lines.get(last) + " ".repeat(column - used) + paint.apply(text));
            used = column + PlainText.width(text.plain());
        }
    }
}
