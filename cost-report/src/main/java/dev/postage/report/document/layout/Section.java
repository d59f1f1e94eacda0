package dev.postage.report.document.layout;

import java.util.List;

/**
 * A titled part of a report. A section without content is not shown.
 *
 * @param titledInTerminal whether a terminal prints the title; the other formats always do
 */
public record Section(Text title, boolean titledInTerminal, Prominence prominence, List<Block> content) {}
