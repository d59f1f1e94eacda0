/**
 * Formats numbers, names and notes for people, the same way in every report. The results are plain text, which each writer
 * must escape for its format.
 */
package dev.postage.report.document.text;
