package dev.postage.report.console;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ReportStreams;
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
import dev.postage.report.launch.UserJdk;
import dev.postage.report.result.Result;
import dev.postage.report.result.ShardResult;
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
public final class ResultWriter {
    private static final Path STANDARD_OUTPUT = Path.of("-");

    private final Console console;
    private final boolean verbose;
    private final Map<Format, Path> files = new EnumMap<>(Format.class);
    private boolean showsLines;
    private MetricId rankedBy = Metric.INSTRUCTIONS;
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
        BENCHMARK_JSON,
        BENCHER_JSON
    }

    /** @param verbose whether the terminal also gets the details */
    public ResultWriter(Console console, boolean verbose) {
        this.console = console;
        this.verbose = verbose || console.isVerbose();
    }

    /** Adds a file, relative to the working directory, if the user named one. JSON may also go to {@code -}, standard output. */
    public ResultWriter to(Format format, Optional<Path> file) {
        file.ifPresent(path -> files.put(format, path));
        return this;
    }

    /** Chooses whether the terminal gets the most expensive source lines. */
    public ResultWriter showingLines(boolean shown) {
        showsLines = shown;
        return this;
    }

    /** Chooses the metric by which the terminal ranks source lines. */
    public ResultWriter rankingBy(MetricId metric) {
        rankedBy = metric;
        return this;
    }

    public MetricId rankedBy() {
        return rankedBy;
    }

    /** Keeps the result for {@code postage report --details}, because measuring it again would take long. */
    public ResultWriter keepingResult() {
        keepsResult = true;
        return this;
    }

    public boolean showsLines() {
        return showsLines;
    }

    /** Prints the main table and any repeated SQL ahead of the report, which then does not repeat them. */
    public void preview(Result result) {
        previewed = TerminalReport.preview(result, console.coloured(terminal()));
        previewedStatements =
                previewed.isEmpty() ? "" : TerminalReport.repeatedStatements(result, console.coloured(terminal()));
        terminal().print(new JobAnnotations(console).plain(previewed + previewedStatements));
        terminal().flush();
    }

    /** Sets whether the page leaves out the source text. */
    public ResultWriter withoutSource(boolean omitted) {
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

    public Console console() {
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

    /** Writes a result to the JSON file, where it stays until the result replaces it. A stream gets nothing. */
    public void writePlaceholder(Result result) throws IOException {
        if (files.containsKey(Format.JSON)
                && !isOnStandardOutput(Format.JSON)
                && OutputFile.isReplaceable(console.directory().resolve(files.get(Format.JSON)))) {
            write(Format.JSON, ReportDocument.of(result).json());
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
    public void print(Result result, boolean allTests) {
        console.progress().endAll();
        boolean coloured = console.coloured(terminal());
        // no build plugin compares two sides, so such a reader has the command
        String inBuild = result.differences().isPresent() ? "" : " In a build, set " + Verbosity.VARIABLE + "=true.";
        String hint = (keepsResult ? new KeptResults(console).keep(result) : Optional.<String>empty())
                .map(id -> "For details, run 'postage report --details " + id + "'." + inBuild)
                .orElse(TerminalReport.HINT);
        String whole = showsLines
                ? TerminalReport.withLines(result, rankedBy, coloured, verbose, hint)
                : TerminalReport.render(result, coloured, new Verbosity(verbose, allTests), hint);
        String text = whole.substring(whole.startsWith(previewed) ? previewed.length() : 0)
                .replace(previewedStatements, "");
        JobAnnotations annotations = new JobAnnotations(console);
        console.summary().printAllButLastLine(terminal(), annotations.plain(text));
        terminal().print(annotations.of(result));
        terminal().flush();
    }

    /**
     * Prints and writes the costs of a library's releases, which are the scenarios of the result.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeHistory(String library, Result releases) throws IOException {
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
    public void writeFiles(Result result) throws IOException {
        writeFiles(result, Map.of());
    }

    /**
     * Writes the job summary and the files of a merged result, whose parts are the rows of the chart.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public void writeFiles(Result result, Map<String, Result> parts) throws IOException {
        // rendering takes seconds for a suite of thousands of tests
        boolean needsMarkdown = new JobSummary(console).exists() || files.containsKey(Format.MARKDOWN);
        writeFiles(result, parts, needsMarkdown ? MarkdownReport.render(result) : "");
    }

    private void writeFiles(Result result, Map<String, Result> parts, String comment) throws IOException {
        String markdown = LocalPaths.removeFrom(comment, localFolders(), result);
        // the merge writes one summary for all shards
        if (ShardResult.in(result).isEmpty()) {
            new JobSummary(console).add(markdown);
        }
        for (Format format : files.keySet()) {
            if (format == Format.JSON && !isOnStandardOutput(format)) {
                OutputFile.write(
                        console.directory().resolve(files.get(format)), out -> ReportStreams.writeJson(result, out));
                continue;
            }
            String text = switch (format) {
                case JSON -> ReportDocument.of(result).json();
                case MARKDOWN -> markdown;
                case PAGE -> HtmlReport.render(result, List.of(), PageSources.of(console, noSource));
                case CHART -> CostChart.svg("What one message costs, in instructions", parts);
                case JUNIT_XML -> JUnitXml.render(result);
                case CODE_QUALITY -> CodeQualityJson.render(result, new JobAnnotations(console).sources());
                case BENCHMARK_JSON -> BenchmarkJson.render(result);
                case BENCHER_JSON -> BenchmarkJson.forBencher(result);
            };
            write(format, text);
        }
    }

    private List<String> localFolders() {
        Stream<String> ofJvm = Stream.of(
                System.getProperty("user.home"),
                System.getProperty("java.io.tmpdir"),
                UserJdk.current().home().toString());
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
