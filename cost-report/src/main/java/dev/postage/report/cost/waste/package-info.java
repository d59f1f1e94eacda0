/** Finds avoidable work in a call tree with source lines. {@code WasteRule} is the table of rules. */
package dev.postage.report.cost.waste;
