/**
 * The rules that decide whether a change explains the growth of a suite's row, from what the changed methods cost in
 * that row, and the search for the cause. They compare shares, so unlike {@code verdict} they use floating point.
 */
package dev.postage.report.verdict.cause;
