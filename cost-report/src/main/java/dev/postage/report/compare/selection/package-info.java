/** Chooses the test classes that a change can reach, from what each of them ran at the base. */
package dev.postage.report.compare.selection;
