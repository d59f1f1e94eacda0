/**
 * Explains why the tests of a suite grew: groups them by the changed code that they ran, and waives the default limits of
 * those whose growth no change explains. It weighs evidence, so unlike {@code verdict} it uses floating point.
 */
package dev.postage.report.verdict.cause;
