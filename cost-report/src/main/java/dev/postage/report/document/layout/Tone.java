package dev.postage.report.document.layout;

/** The emphasis of a piece of text. Each writer maps it to a colour or a font weight. */
public enum Tone {
    PLAIN,
    STRONG,
    FAINT,
    GOOD,
    IMPROVED,
    WARNING,
    BAD
}
