/**
 * Shows a report as GitHub's markdown, short enough for a comment on a pull request. Pure functions to text; names from
 * outside cannot become markup.
 *
 * <p>May import: {@code document}, {@code render.terminal} for the whole report in a fold, {@code render.text},
 * {@code verdict}, {@code cost}, {@code runs}.
 */
package dev.postage.report.render.markdown;
