/**
 * The commands. Each one parses its options, does its work with the layers below, and returns an exit code.
 */
package dev.postage.report.cli;
