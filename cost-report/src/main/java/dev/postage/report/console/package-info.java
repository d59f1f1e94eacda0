/** The terminal and the environment that a command runs in, and the exception for a wrong command line. */
package dev.postage.report.console;
