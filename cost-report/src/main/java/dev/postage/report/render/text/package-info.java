/**
 * Formats numbers, names and notes for people, the same way in every report. The results are plain text, which each writer
 * must escape for its format.
 *
 * <p>May import: {@code document}, {@code verdict}, {@code cost}, {@code runs}, and JLine's table of character widths.
 */
package dev.postage.report.render.text;
