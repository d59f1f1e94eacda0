/** Checks the rows of a test suite against their limits and against a second run. */
package dev.postage.report.verdict.suite;
