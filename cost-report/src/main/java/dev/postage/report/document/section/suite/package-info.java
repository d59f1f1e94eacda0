/** The sections on test suites, whose tables are in {@code SuiteTables}. */
package dev.postage.report.document.section.suite;
