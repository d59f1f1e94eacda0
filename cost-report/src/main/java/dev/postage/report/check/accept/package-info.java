/** The files in which a branch accepts a cost without saving the baseline. */
package dev.postage.report.check.accept;
