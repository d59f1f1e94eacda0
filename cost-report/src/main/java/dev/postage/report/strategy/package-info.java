/** Decides which JVM to run next. A strategy is a pure function of the runs made so far; it starts nothing itself. */
package dev.postage.report.strategy;
