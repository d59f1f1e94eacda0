package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.session.Console;
import dev.postage.report.cli.session.DocumentWriter;
import dev.postage.report.cli.session.Invocation;
import dev.postage.report.cli.session.JobSummary;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.CostChart;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prints the result of an upgrade and writes it to the files that the user named.
 *
 * @param chart for a history of releases only
 * @param verbose whether a comparison also prints the self-checks that hold, and every item of each metric
 */
public record UpgradeWriter(
        Console console,
        Optional<Path> json,
        Optional<Path> markdown,
        Optional<Path> page,
        Optional<Path> chart,
        boolean verbose) {

    /**
     * Returns the exit code.
     *
     * @param flameCommand draws what has changed; suggested if a limit is broken
     */
    int writeComparison(ReportDocument document, Optional<Invocation> flameCommand) throws IOException {
        console.progress().endAll();
        new DocumentWriter(console, Optional.empty(), Optional.empty(), verbose).print(document, false);
        if (document.outcome() == ExitCode.LIMIT_BREACHED) {
            flameCommand.ifPresent(
                    command -> console.out().println("\nDraw a flame graph of the change with: " + command));
        }
        writeFiles(document, MarkdownReport.render(document));
        return document.exitCode();
    }

    /** Returns the exit code. */
    int writeHistory(String library, ReportDocument document) throws IOException {
        console.progress().endAll();
        console.out().print(TerminalReport.history(library, document, console.coloured(console.out())));
        console.out().flush();
        writeFiles(document, MarkdownReport.history(library, document));
        console.write(chart, () -> CostChart.svg("What one message costs, in instructions", Map.of(library, document)));
        return document.exitCode();
    }

    private void writeFiles(ReportDocument document, String asMarkdown) throws IOException {
        new JobSummary(console).add(asMarkdown);
        console.write(json, document::json);
        console.write(markdown, () -> asMarkdown);
        console.write(page, () -> HtmlReport.render(document, List.of()));
    }
}
