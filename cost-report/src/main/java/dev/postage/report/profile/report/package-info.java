/** Runs {@code postage profile}: samples a scenario, compares the samples with exact counts, and draws them. */
package dev.postage.report.profile.report;
