/** Compares two commits or releases, and prints nothing. {@link BranchComparison} is the place to start. */
package dev.postage.report.compare;
