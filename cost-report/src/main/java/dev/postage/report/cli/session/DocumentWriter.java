package dev.postage.report.cli.session;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.Verbosity;
import dev.postage.report.files.OutputFile;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/**
 * Writes a document to the terminal, to the job summary of a build server, and to the files that the user asked for.
 *
 * @param console whose working directory the files are relative to
 * @param json the file for JSON, or {@code -} for standard output
 * @param markdown the file for markdown
 * @param verbose whether the terminal also gets the self-checks that hold, and every item of each metric
 */
public record DocumentWriter(Console console, Optional<String> json, Optional<String> markdown, boolean verbose) {

    /**
     * Fails early, before any work is done.
     *
     * @throws IOException if one of the files could not be written
     */
    public void requireWritable() throws IOException {
        for (Optional<String> file : List.of(json.filter(name -> !isJsonOnStandardOutput()), markdown)) {
            if (file.isPresent()) {
                OutputFile.require(console.directory().resolve(file.get()));
            }
        }
    }

    /** The stream for people: standard error if the JSON takes standard output. */
    public PrintStream terminal() {
        return isJsonOnStandardOutput() ? console.err() : console.out();
    }

    /**
     * Prints the report, and on GitHub its annotations. Its last line follows when the command's exit code is known.
     *
     * @param allTests whether to list every test of a suite, and not only the most expensive ones
     */
    public void print(ReportDocument document, boolean allTests) {
        String text = TerminalReport.render(document, console.coloured(terminal()), new Verbosity(verbose, allTests));
        Annotations annotations = new Annotations(console);
        console.summary().printAllButLastLine(terminal(), annotations.plain(text));
        terminal().print(annotations.of(document));
        terminal().flush();
    }

    /**
     * Writes the job summary, the JSON and the markdown.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeFiles(ReportDocument document) throws IOException {
        JobSummary summary = new JobSummary(console);
        // rendering takes seconds for a suite of thousands of tests
        String comment = summary.exists() || markdown.isPresent() ? MarkdownReport.render(document) : "";
        summary.add(comment);
        if (isJsonOnStandardOutput()) {
            console.out().print(document.json());
            console.out().flush();
        } else if (json.isPresent()) {
            OutputFile.write(console.directory().resolve(json.get()), document.json());
        }
        if (markdown.isPresent()) {
            OutputFile.write(console.directory().resolve(markdown.get()), comment);
        }
    }

    private boolean isJsonOnStandardOutput() {
        return json.filter(ReportWriter.STANDARD_OUTPUT::equals).isPresent();
    }
}
