package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import dev.postage.report.output.JobSummary;
import dev.postage.report.render.chart.CostChart;
import dev.postage.report.render.ci.BenchmarkJson;
import dev.postage.report.render.ci.JUnitXml;
import dev.postage.report.render.html.HtmlReport;
import dev.postage.report.render.markdown.MarkdownReport;
import dev.postage.report.render.terminal.TerminalReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes one report and one verdict of several. */
@Command(
        name = "merge",
        description = {
            "Makes one report, with one verdict, of several results, such as those of modules, JDKs or machines.",
            "Scenarios with the same name get the name of their file, or the LABEL."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage merge target/postage/*.json -o report.html",
            "  postage merge 17=jdk17.json 21=jdk21.json --markdown comment.md",
            "  postage merge result.json --junit-xml postage.xml"
        })
final class Merge implements Callable<Integer> {
    private final Console console;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "1..*",
            paramLabel = "[LABEL=]FILE",
            description = "Results that --json has written, or that tests with @MessageCost leave in target/postage.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the report as a page.")
    private Optional<Path> page = Optional.empty();

    @Option(names = "--json", paramLabel = "FILE", description = "Write it as JSON.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Write it as markdown.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--junit-xml",
            paramLabel = "FILE",
            description = "Write it as the XML of test runners, a test for each scenario.")
    private Optional<Path> junitXml = Optional.empty();

    @Option(
            names = "--benchmark-json",
            paramLabel = "FILE",
            description = "Write the numbers as github-action-benchmark reads them (customSmallerIsBetter).")
    private Optional<Path> benchmarkJson = Optional.empty();

    @Option(
            names = "--chart",
            paramLabel = "FILE",
            description = "Draw the numbers as bars, a row for each file, as SVG.")
    private Optional<Path> chart = Optional.empty();

    @Option(names = "--quiet", description = "Print no table.")
    private boolean quiet;

    Merge(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        for (Optional<Path> file : List.of(page, json, markdown, junitXml, benchmarkJson)) {
            if (file.isPresent()) {
                OutputFile.require(console.directory().resolve(file.get()));
            }
        }
        Map<String, ReportDocument> reports = new LinkedHashMap<>();
        for (String file : files) {
            int equals = file.indexOf('=');
            String name = file.substring(equals + 1);
            String label = equals > 0
                    ? file.substring(0, equals)
                    : Path.of(name).getFileName().toString().replaceFirst("\\.json$", "");
            if (reports.putIfAbsent(label, read(name)) != null) {
                throw wrong("two files called '" + label + "' found, expected each to have a name of its own, as in:"
                        + " one=" + name);
            }
        }
        ReportDocument report = ReportDocument.merged(reports);
        if (!quiet) {
            console.summary()
                    .printAllButLastLine(console.out(), TerminalReport.render(report, console.coloured(console.out())));
        }
        write(page, HtmlReport.render(report, List.of()));
        write(json, report.json());
        String comment = MarkdownReport.render(report);
        write(markdown, comment);
        new JobSummary(console).add(comment);
        write(chart, CostChart.svg("What one message costs, in instructions", reports));
        write(junitXml, JUnitXml.render(report));
        write(benchmarkJson, BenchmarkJson.render(report));
        return report.exitCode();
    }

    private void write(Optional<Path> file, String text) throws IOException {
        if (file.isPresent()) {
            OutputFile.write(console.directory().resolve(file.get()), text);
        }
    }

    private ReportDocument read(String name) throws IOException {
        Path file = console.directory().resolve(name);
        if (!Files.isRegularFile(file)) {
            throw wrong("no file " + name + " found, expected results that --json has written");
        }
        try {
            return ReportDocument.read(TextFile.read(file));
        } catch (DocumentException e) {
            throw wrong(name + ", " + e.getMessage());
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
