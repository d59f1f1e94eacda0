/** The parts of the help that picocli does not generate. */
package dev.postage.report.cli.help;
