/**
 * Writes a report as one self-contained HTML page that needs neither a network nor a script. The page template and the
 * style sheet are resources of this package.
 *
 * <p>May import: {@code render.layout}, {@code render.section}, {@code render.text} and the model that they show.
 */
package dev.postage.report.render.html;
