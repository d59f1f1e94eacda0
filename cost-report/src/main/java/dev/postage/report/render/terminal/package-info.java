/**
 * Shows a report as text on a terminal. Pure functions to text; rounding, units, colours and widths live here.
 *
 * <p>May import: {@code document}, {@code render.text}, {@code verdict}, {@code cost}, {@code runs}.
 */
package dev.postage.report.render.terminal;
