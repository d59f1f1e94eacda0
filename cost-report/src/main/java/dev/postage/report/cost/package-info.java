/**
 * Computes what a message costs from a set of runs, who pays for it, and whether it is exact. It also holds the
 * registry of metrics. Nothing here reads a clock or a file.
 */
package dev.postage.report.cost;
