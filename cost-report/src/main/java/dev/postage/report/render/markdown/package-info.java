/**
 * Writes reports as GitHub-flavoured markdown that fits into a pull-request comment. Names are escaped, so they never become
 * markup, links or mentions.
 *
 * <p>May import: {@code render.layout}, {@code render.section}, {@code render.text} and the model that they show.
 */
package dev.postage.report.render.markdown;
