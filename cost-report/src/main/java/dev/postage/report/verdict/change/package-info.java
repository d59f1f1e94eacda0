/** The facts that the rules for suites start from: what has changed, which rows it can reach, and how far each row has grown. */
package dev.postage.report.verdict.change;
