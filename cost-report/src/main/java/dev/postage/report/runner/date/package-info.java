/** Decides whether a scenario can run with the fixed date or needs the real one. */
package dev.postage.report.runner.date;
