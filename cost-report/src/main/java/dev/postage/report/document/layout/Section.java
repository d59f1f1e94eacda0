package dev.postage.report.document.layout;

import java.util.List;

/**
 * A titled part of a report. A section without content is not shown.
 *
 * @param title a few words
 * @param remark qualifies the title, as in {@code per message}; may be empty
 * @param titledInTerminal whether a terminal prints the title; if not, the content makes sense without it
 */
public record Section(Text title, String remark, boolean titledInTerminal, Prominence prominence, List<Block> content) {
    public Section withRemark(String other) {
        return new Section(title, other, titledInTerminal, prominence, content);
    }

    /** Returns the section with an empty title, if it makes sense without one. */
    public Section withoutNeedlessTitle() {
        return titledInTerminal ? this : new Section(Text.EMPTY, "", false, prominence, content);
    }

    /** The title and the remark, for formats that have one line for both. */
    public Text fullTitle() {
        return remark.isEmpty() ? title : title.then(", " + remark);
    }
}
