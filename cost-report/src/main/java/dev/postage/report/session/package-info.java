/** Turns the options of a command into an engine and a request, and shows the measurement's progress. */
package dev.postage.report.session;
