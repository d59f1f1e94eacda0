/** Charges the cost of messages to the source lines of the program's own code, and finds the lines that made it grow. */
package dev.postage.report.cost.lines;
