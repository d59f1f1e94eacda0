package dev.postage.report.cli;

import dev.postage.report.cli.session.Console;
import dev.postage.report.cli.session.DocumentWriter;
import picocli.CommandLine.Option;

/** The option of every command that prints a report. */
final class VerboseOption {
    @Option(
            names = "--verbose",
            description = "Also print the self-checks that passed, and every SQL statement, retained type, lock and"
                    + " native method.")
    private boolean verbose;

    DocumentWriter writer(Console console) {
        return new DocumentWriter(console, verbose);
    }
}
