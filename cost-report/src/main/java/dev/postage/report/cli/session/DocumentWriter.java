package dev.postage.report.cli.session;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ReportStreams;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.format.BenchmarkJson;
import dev.postage.report.document.format.CodeQualityJson;
import dev.postage.report.document.format.CostChart;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.JUnitXml;
import dev.postage.report.document.format.LocalPaths;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.files.OutputFile;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the result of any command to the terminal, to the job summary of a build server, and to the files that the user asked
 * for. Not thread-safe.
 */
public final class DocumentWriter {
    private static final Path STANDARD_OUTPUT = Path.of("-");

    private final Console console;
    private final boolean verbose;
    private final Map<Format, Path> files = new EnumMap<>(Format.class);
    private boolean showsLines;
    private String previewed = "";
    private String previewedStatements = "";
    private boolean noSource;
    private boolean keepsResult;

    /** The kinds of files, in the order in which they are written. */
    public enum Format {
        JSON,
        MARKDOWN,
        PAGE,
        CHART,
        JUNIT_XML,
        CODE_QUALITY,
        BENCHMARK_JSON
    }

    /** @param verbose whether the terminal also gets the details */
    public DocumentWriter(Console console, boolean verbose) {
        this.console = console;
        this.verbose = verbose || console.isVerbose();
    }

    /** Adds a file, relative to the working directory, if the user named one. JSON may also go to {@code -}, standard output. */
    public DocumentWriter to(Format format, Optional<Path> file) {
        file.ifPresent(path -> files.put(format, path));
        return this;
    }

    /** Chooses whether the terminal gets the most expensive source lines. */
    public DocumentWriter showingLines(boolean shown) {
        showsLines = shown;
        return this;
    }

    /** Keeps the result for {@code postage report --details}, because measuring it again would take long. */
    public DocumentWriter keepingResult() {
        keepsResult = true;
        return this;
    }

    boolean showsLines() {
        return showsLines;
    }

    /** Prints the main table and any repeated SQL ahead of the report, which then does not repeat them. */
    void preview(ReportDocument document) {
        previewed = TerminalReport.preview(document, console.coloured(terminal()));
        previewedStatements =
                previewed.isEmpty() ? "" : TerminalReport.repeatedStatements(document, console.coloured(terminal()));
        terminal().print(new Annotations(console).plain(previewed + previewedStatements));
        terminal().flush();
    }

    /** Sets whether the page leaves out the source text. */
    public DocumentWriter withoutSource(boolean omitted) {
        noSource = omitted;
        return this;
    }

    /** The files that it writes, including those that the shell may have redirected the terminal to. */
    public List<Path> destinations() {
        List<Path> all = new ArrayList<>(files.values());
        all.addAll(List.of(Path.of("/dev/stdout"), Path.of("/dev/stderr")));
        Optional.ofNullable(console.environment().get("GITHUB_STEP_SUMMARY"))
                .map(Path::of)
                .ifPresent(all::add);
        return all.stream().map(console.directory()::resolve).toList();
    }

    /** Whether the terminal gets the details. */
    public boolean isVerbose() {
        return verbose;
    }

    Console console() {
        return console;
    }

    /**
     * Fails early, before any work is done.
     *
     * @throws IOException if one of the files could not be written
     */
    public void requireWritable() throws IOException {
        for (Format format : files.keySet()) {
            if (!isOnStandardOutput(format)) {
                OutputFile.require(console.directory().resolve(files.get(format)));
            }
        }
    }

    /** Writes a document to the JSON file, where it stays until the result replaces it. A stream gets nothing. */
    public void writePlaceholder(ReportDocument document) throws IOException {
        if (files.containsKey(Format.JSON)
                && !isOnStandardOutput(Format.JSON)
                && OutputFile.isReplaceable(console.directory().resolve(files.get(Format.JSON)))) {
            write(Format.JSON, document.json());
        }
    }

    /** The stream for people: standard error if the JSON takes standard output. */
    public PrintStream terminal() {
        return isOnStandardOutput(Format.JSON) ? console.err() : console.out();
    }

    /**
     * Prints the report, and on GitHub its annotations. Its last line follows when the command's exit code is known.
     *
     * @param allTests whether to list every test of a suite, and not only the most expensive ones
     */
    public void print(ReportDocument document, boolean allTests) {
        console.progress().endAll();
        boolean coloured = console.coloured(terminal());
        // no build plugin compares two sides, so such a reader has the command
        String inBuild = document.upgrade().isPresent() ? "" : " In a build, set " + Verbosity.VARIABLE + "=true.";
        String hint = (keepsResult ? new KeptResults(console).keep(document) : Optional.<String>empty())
                .map(id -> "For details, run 'postage report --details " + id + "'." + inBuild)
                .orElse(TerminalReport.HINT);
        String whole = showsLines
                ? TerminalReport.withLines(document, coloured, verbose, hint)
                : TerminalReport.render(document, coloured, new Verbosity(verbose, allTests), hint);
        String text = whole.substring(whole.startsWith(previewed) ? previewed.length() : 0)
                .replace(previewedStatements, "");
        Annotations annotations = new Annotations(console);
        console.summary().printAllButLastLine(terminal(), annotations.plain(text));
        terminal().print(annotations.of(document));
        terminal().flush();
    }

    /**
     * Prints and writes the costs of a library's releases, which are the scenarios of the document.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeHistory(String library, ReportDocument releases) throws IOException {
        console.progress().endAll();
        terminal().print(TerminalReport.history(library, releases, console.coloured(terminal())));
        terminal().flush();
        writeFiles(releases, Map.of(library, releases), MarkdownReport.history(library, releases));
    }

    /**
     * Writes the job summary and the files.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeFiles(ReportDocument document) throws IOException {
        writeFiles(document, Map.of());
    }

    /**
     * The same for a merged document, whose parts are the rows of the chart.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeFiles(ReportDocument document, Map<String, ReportDocument> parts) throws IOException {
        // rendering takes seconds for a suite of thousands of tests
        boolean needsMarkdown = new JobSummary(console).exists() || files.containsKey(Format.MARKDOWN);
        writeFiles(document, parts, needsMarkdown ? MarkdownReport.render(document) : "");
    }

    private void writeFiles(ReportDocument document, Map<String, ReportDocument> parts, String comment)
            throws IOException {
        String markdown = LocalPaths.removeFrom(comment, localFolders(), document);
        // the merge writes one summary for all shards
        if (ShardResult.in(document).isEmpty()) {
            new JobSummary(console).add(markdown);
        }
        for (Format format : files.keySet()) {
            if (format == Format.JSON && !isOnStandardOutput(format)) {
                OutputFile.write(
                        console.directory().resolve(files.get(format)), out -> ReportStreams.writeJson(document, out));
                continue;
            }
            String text = switch (format) {
                case JSON -> document.json();
                case MARKDOWN -> markdown;
                case PAGE -> HtmlReport.render(document, List.of(), PageSources.of(console, noSource));
                case CHART -> CostChart.svg("What one message costs, in instructions", parts);
                case JUNIT_XML -> JUnitXml.render(document);
                case CODE_QUALITY -> CodeQualityJson.render(document, new Annotations(console).sources());
                case BENCHMARK_JSON -> BenchmarkJson.render(document);
            };
            write(format, text);
        }
    }

    private List<String> localFolders() {
        Stream<String> ofJvm =
                Stream.of("user.home", "java.io.tmpdir", "java.home").map(System::getProperty);
        Stream<String> ofJob = Stream.of("TMPDIR", "POSTAGE_CACHE", "GITHUB_WORKSPACE", "CI_PROJECT_DIR", "WORKSPACE")
                .flatMap(name -> Stream.ofNullable(console.environment().get(name)));
        return Stream.of(Stream.of(console.directory().toString()), ofJvm, ofJob)
                .flatMap(folders -> folders)
                .filter(folder -> new File(folder).isAbsolute())
                .toList();
    }

    private void write(Format format, String text) throws IOException {
        if (isOnStandardOutput(format)) {
            console.out().print(text);
            console.out().flush();
        } else {
            OutputFile.write(console.directory().resolve(files.get(format)), text);
        }
    }

    private boolean isOnStandardOutput(Format format) {
        return format == Format.JSON && STANDARD_OUTPUT.equals(files.get(format));
    }
}
