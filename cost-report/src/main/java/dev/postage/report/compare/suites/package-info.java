/** Counts and compares the ordinary tests of two commits. */
package dev.postage.report.compare.suites;
