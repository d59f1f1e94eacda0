/** Checks the rows of a test suite against their limits, applies the gate, and plans the renewal of a baseline. */
package dev.postage.report.verdict.suite;
