/**
 * The facts that both today's rules and the retired ones start from: what has changed, which rows it can reach, and how
 * far each row has grown. Older baselines depend on them, so a threshold or a new rule never belongs here.
 */
package dev.postage.report.verdict.change;
