/**
 * The syntax that all versions of baseline and call tree files share: numbered lines of space-separated, escaped
 * fields.
 *
 * <p>May import: nothing but the JDK.
 */
package dev.postage.report.baseline.syntax;
