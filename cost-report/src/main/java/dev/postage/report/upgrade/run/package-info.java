/** Runs {@code postage upgrade}: connects the comparisons of releases and commits to the engine and to the console. */
package dev.postage.report.upgrade.run;
