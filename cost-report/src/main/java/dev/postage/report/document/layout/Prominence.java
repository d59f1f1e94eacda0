package dev.postage.report.document.layout;

import static dev.postage.report.document.layout.Prominence.Display.FOLDED;
import static dev.postage.report.document.layout.Prominence.Display.HIDDEN;
import static dev.postage.report.document.layout.Prominence.Display.OPEN;

/**
 * How important a section is, which decides whether each format shows, folds or omits it. All formats sort their
 * sections in the order of these constants. A terminal prints a folded section only with {@code --verbose}.
 */
public enum Prominence {
    /** What a change has done to its own methods. */
    OPENING(OPEN, OPEN, OPEN),

    /** A reason why the command failed. */
    PROBLEM(OPEN, OPEN, OPEN),
    /** What was accepted, or can be. A terminal prints it last, and always has room for it. */
    DECISION(OPEN, OPEN, OPEN),
    /** The main table. */
    LEAD(OPEN, OPEN, OPEN),
    /** A caveat that the reader must know about. */
    FINDING(OPEN, OPEN, OPEN),
    /** Further numbers, explanations and evidence. */
    DETAIL(FOLDED, FOLDED, OPEN),
    /** Numbers for every test or module, which nobody reads in a comment. */
    LISTING(FOLDED, HIDDEN, OPEN),
    /** A breakdown that only the HTML page has room for. */
    BREAKDOWN(HIDDEN, HIDDEN, OPEN),
    /** Material to look up when in doubt. */
    REFERENCE(HIDDEN, FOLDED, FOLDED);

    /** How one format shows a section. */
    public enum Display {
        OPEN,
        FOLDED,
        HIDDEN
    }

    private final Display terminal;
    private final Display markdown;
    private final Display html;

    Prominence(Display terminal, Display markdown, Display html) {
        this.terminal = terminal;
        this.markdown = markdown;
        this.html = html;
    }

    public Display inTerminal() {
        return terminal;
    }

    public Display inMarkdown() {
        return markdown;
    }

    public Display inHtml() {
        return html;
    }
}
