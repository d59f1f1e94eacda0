/**
 * Decides what a report says. Each class builds one kind of section from a document, once for all formats, as a model of
 * {@code document.layout}. All are pure functions, so a report made from saved JSON equals the one made directly.
 */
package dev.postage.report.document.section;
