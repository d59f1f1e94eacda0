/**
 * Decides what a report says. Each class builds one kind of section from a document, once for all formats, as a model of
 * {@code render.layout}. All are pure functions, so a report made from saved JSON equals the one made directly.
 *
 * <p>May import: {@code render.layout}, {@code render.text}, {@code document}, {@code verdict}, {@code cost}, {@code runs}.
 */
package dev.postage.report.render.section;
