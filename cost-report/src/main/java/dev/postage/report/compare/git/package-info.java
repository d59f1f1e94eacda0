/** Chooses the base commit and snapshots the working tree, without changing the user's repository. */
package dev.postage.report.compare.git;
