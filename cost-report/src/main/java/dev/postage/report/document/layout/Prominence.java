package dev.postage.report.document.layout;

import static dev.postage.report.document.layout.Prominence.Display.FOLDED;
import static dev.postage.report.document.layout.Prominence.Display.HIDDEN;
import static dev.postage.report.document.layout.Prominence.Display.OPEN;

/**
 * How important a section is, which decides whether each format shows, folds or omits it. Markdown and HTML sort their
 * sections in the order of these constants.
 */
public enum Prominence {
    /** What every reader looks at first. */
    LEAD(OPEN, OPEN, OPEN),
    /** All the main numbers, when a comparison leads. */
    OVERVIEW(OPEN, FOLDED, OPEN),
    /** A reason why the command failed. */
    PROBLEM(OPEN, OPEN, OPEN),
    /** A change or a caveat that the reader should know about. */
    FINDING(OPEN, OPEN, OPEN),
    /** A breakdown that only the HTML page has room for. */
    BREAKDOWN(HIDDEN, HIDDEN, OPEN),
    /** Evidence that the numbers are right. */
    EVIDENCE(OPEN, FOLDED, OPEN),
    /** One line that stands for a {@link #REFERENCE} section in a terminal, which cannot fold. */
    STAND_IN(OPEN, HIDDEN, HIDDEN),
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
