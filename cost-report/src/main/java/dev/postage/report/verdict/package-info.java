/**
 * Judges costs against limits and baselines, and derives the exit code. Verdicts are plain values; the renderers put
 * them into words.
 */
package dev.postage.report.verdict;
