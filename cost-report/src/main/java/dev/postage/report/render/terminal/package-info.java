/**
 * Writes reports as plain or coloured text, for terminals and for the output of tests. Control characters in names are
 * replaced, so a name cannot move the cursor or change colours.
 *
 * <p>May import: {@code render.layout}, {@code render.section}, {@code render.text} and the model that they show.
 */
package dev.postage.report.render.terminal;
