package dev.postage.report.cli;

import dev.postage.report.cli.options.VerboseOption;
import dev.postage.report.compare.Shards;
import dev.postage.report.console.Console;
import dev.postage.report.console.PageSources;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.ResultWriter.Format;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportFiles;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage merge}: combines several results into one report with one verdict. */
@Command(
        name = "merge",
        description = {
            "Combines several results, for example from different shards, modules, JDKs or machines, into one report"
                    + " with one verdict.",
            "Scenarios with the same name are told apart by their file name or LABEL."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage merge target/postage/*.json -o report.html",
            "  postage merge 17=jdk17.json 21=jdk21.json --markdown comment.md",
            "  postage merge result.json --junit-xml postage.xml"
        })
final class MergeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(
            arity = "1..*",
            paramLabel = "[LABEL=]FILE",
            description =
                    "Result files, written by any command with --json, or by @MessageCost tests to target/postage.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the report as an HTML page.")
    private Optional<Path> page = Optional.empty();

    @Option(names = "--no-source", description = PageSources.HELP)
    private boolean noSource;

    @Option(names = "--json", paramLabel = "FILE|-", description = "Write the report as JSON.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write the report as Markdown.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--junit-xml",
            paramLabel = "FILE",
            description = "Write the report as JUnit XML, with one test per scenario.")
    private Optional<Path> junitXml = Optional.empty();

    @Option(
            names = "--code-quality",
            paramLabel = "FILE",
            description = "Write the source lines that broke a limit as a GitLab code quality report.")
    private Optional<Path> codeQuality = Optional.empty();

    @Option(
            names = "--benchmark-json",
            paramLabel = "FILE",
            description = "Write the costs in the format of github-action-benchmark (customSmallerIsBetter).")
    private Optional<Path> benchmarkJson = Optional.empty();

    @Option(
            names = "--bencher-json",
            paramLabel = "FILE",
            description = "Write the costs in version 1 of the Bencher Metric Format.")
    private Optional<Path> bencherJson = Optional.empty();

    @Option(names = "--chart", paramLabel = "FILE", description = "Write an SVG bar chart with one row per file.")
    private Optional<Path> chart = Optional.empty();

    @Option(names = "--quiet", description = "Do not print the table or GitHub annotations.")
    private boolean quiet;

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    MergeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws DocumentException, LimitException, IOException {
        ResultWriter writer = verbose.writer(console)
                .to(Format.PAGE, page)
                .withoutSource(noSource)
                .to(Format.JSON, json)
                .to(Format.MARKDOWN, markdown)
                .to(Format.CHART, chart)
                .to(Format.JUNIT_XML, junitXml)
                .to(Format.CODE_QUALITY, codeQuality)
                .to(Format.BENCHMARK_JSON, benchmarkJson)
                .to(Format.BENCHER_JSON, bencherJson);
        writer.requireWritable();
        Map<String, Result> reports = new ReportFiles(console.directory()).readLabelled(files);
        Result report = Shards.merge(reports);

        if (!quiet) {
            writer.print(report, false);
        }
        writer.writeFiles(report, reports);
        return report.exitCode();
    }
}
