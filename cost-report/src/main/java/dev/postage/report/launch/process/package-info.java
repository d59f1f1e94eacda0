/** Starts child processes, reads their output, enforces time limits, and ends them together with their descendants. */
package dev.postage.report.launch.process;
