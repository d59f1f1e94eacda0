/**
 * The rules for suite baselines below version 8, which keep their verdicts. Those files do not say what a method costs
 * with its callees, so these rules estimate noise from other tests, and weigh suspects. Never change what they decide.
 */
package dev.postage.report.verdict.legacy;
