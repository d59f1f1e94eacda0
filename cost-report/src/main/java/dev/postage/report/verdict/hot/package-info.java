/** Holds each call of a hot method to the limits of a scenario, in each test and on background threads. */
package dev.postage.report.verdict.hot;
