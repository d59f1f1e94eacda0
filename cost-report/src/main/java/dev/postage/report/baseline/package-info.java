/**
 * Baselines and call trees: costs saved for later comparison, as text that suits version control and code review. Only
 * the current version of each file is written and read here; {@code legacy} converts older ones.
 */
package dev.postage.report.baseline;
