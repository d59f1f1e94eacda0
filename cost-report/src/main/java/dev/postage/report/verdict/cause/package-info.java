/**
 * Decides whether a change explains the growth of a suite's row, from what the changed methods cost in that row, and
 * names the cause. It compares shares, so unlike {@code verdict} it uses floating point.
 */
package dev.postage.report.verdict.cause;
