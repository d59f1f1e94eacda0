package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.output.JobSummary;
import dev.postage.report.render.chart.CostChart;
import dev.postage.report.render.html.HtmlReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options on where the result of an upgrade goes besides the terminal. */
final class UpgradeOutputOptions {
    @Option(names = "--json", paramLabel = "FILE", description = "Write the result as JSON.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write it as markdown for a pull request.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write it as a page.")
    private Optional<Path> page = Optional.empty();

    @Option(names = "--chart", paramLabel = "FILE", description = "With --history: draw the releases as bars, as SVG.")
    private Optional<Path> chart = Optional.empty();

    /** Tells before anything is measured where nothing can be written. */
    void require(Console console) throws IOException {
        for (Optional<Path> file : List.of(json, markdown, page, chart)) {
            if (file.isPresent()) {
                OutputFile.require(console.directory().resolve(file.get()));
            }
        }
    }

    /**
     * Writes what was asked for.
     *
     * @param text the result as markdown
     */
    void write(ReportDocument document, String text, Console console) throws IOException {

        new JobSummary(console).add(text);
        write(json, document.json(), console);
        write(markdown, text, console);
        if (page.isPresent()) {
            write(page, HtmlReport.render(document, List.of()), console);
        }
    }

    /** Draws releases, if that was asked for. */
    void draw(String library, ReportDocument releases, Console console) throws IOException {
        if (chart.isPresent()) {
            write(chart, CostChart.svg("What one message costs, in instructions", Map.of(library, releases)), console);
        }
    }

    private static void write(Optional<Path> file, String text, Console console) throws IOException {
        if (file.isPresent()) {
            OutputFile.write(console.directory().resolve(file.get()), text);
        }
    }
}
