/**
 * The command line. Each subcommand parses its options, calls the package that does the work, and returns an exit code.
 */
package dev.postage.report.cli;
