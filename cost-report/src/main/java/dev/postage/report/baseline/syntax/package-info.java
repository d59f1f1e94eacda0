/**
 * The syntax that all versions of baseline and call tree files share: numbered lines of space-separated, escaped
 * fields.
 */
package dev.postage.report.baseline.syntax;
