/**
 * The model behind the estimate of time: the kinds of work, which of them a method's instructions are, and their prices. It knows
 * nothing about runs.
 */
package dev.postage.report.runs.time;
