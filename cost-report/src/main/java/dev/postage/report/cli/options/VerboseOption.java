package dev.postage.report.cli.options;

import dev.postage.report.cli.session.Console;
import dev.postage.report.cli.session.DocumentWriter;
import picocli.CommandLine.Option;

/** The option of every command that prints a report. */
public final class VerboseOption {
    @Option(
            names = "--verbose",
            description =
                    "Also print the details: all metrics, what changed, every SQL statement and retained type, and"
                            + " the self-checks.")
    private boolean verbose;

    public DocumentWriter writer(Console console) {
        return new DocumentWriter(console, verbose);
    }
}
