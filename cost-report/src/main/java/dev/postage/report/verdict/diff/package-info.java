/** Compares the costs of methods between a baseline and a measurement. */
package dev.postage.report.verdict.diff;
