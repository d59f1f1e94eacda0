/** Compares two commits or releases, and prints nothing. {@link CommitComparison} is the place to start. */
package dev.postage.report.compare;
