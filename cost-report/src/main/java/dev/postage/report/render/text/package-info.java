/**
 * How numbers, methods and findings are written for people, the same in every report. The only place that rounds. Plain text
 * without markup: whoever shows it makes it fit for the place, pages with the help of {@link XmlEscaper}.
 *
 * <p>May import: {@code document}, {@code verdict}, {@code cost}, {@code runs}, jline's table of character widths.
 */
package dev.postage.report.render.text;
