/**
 * The engine: runs scenarios, subtracts their runs and has the costs judged. {@code Engine} is the entry point for the
 * command line and any other caller. It reads no options, prints nothing and never exits the process.
 */
package dev.postage.report.measure;
