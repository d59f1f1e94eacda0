/**
 * The format-neutral model of a report: a {@link dev.postage.report.document.layout.Page} of sections that hold paragraphs,
 * lists, tables and bar charts. The package {@code document.section} builds it; the terminal, markdown and HTML writers print
 * it. Strings in the model are never escaped, so every writer must escape them for its own format.
 */
package dev.postage.report.document.layout;
