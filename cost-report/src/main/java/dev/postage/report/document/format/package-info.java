/**
 * Prints a report for a terminal, a test, a pull request, a browser or a build server. Each format escapes the names that it
 * prints, so they never become markup or control characters. Nothing here writes a file.
 */
package dev.postage.report.document.format;
