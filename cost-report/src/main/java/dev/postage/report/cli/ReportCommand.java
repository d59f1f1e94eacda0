package dev.postage.report.cli;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.output.FlameLinks;
import dev.postage.report.render.html.HtmlReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Writes a report as a page, of numbers that are there or of new ones. */
@Command(
        name = "report",
        description = {
            "Writes one HTML page that shows what messages cost, who pays, and what grew.",
            "The numbers come from a file that --json of bench-code or count has written. Without one, the scenarios of"
                    + " postage.yaml are measured first, or the program behind '--'."
        },
        customSynopsis = {
            "postage report --json FILE [--flame DIR] [-o FILE]",
            "       postage report [OPTIONS OF bench-code] [--flame DIR] [-o FILE]",
            "       postage report [OPTIONS OF count] [--flame DIR] [-o FILE] -- PROGRAM"
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage report -- -cp app.jar com.example.Import {n}",
            "  postage report --json result.json -o report.html",
            "  postage report --scenario 'raw*' --baseline main -o report.html"
        })
final class ReportCommand implements Callable<Integer> {
    private static final String EXAMPLE = "postage report -- -cp app.jar com.example.Main {n}";

    private final Console console;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The page. Default: report.html.")
    private Path output = Path.of("report.html");

    @Option(names = "--json", paramLabel = "FILE", description = "Numbers that are there already.")
    private Optional<Path> json = Optional.empty();

    @Option(
            names = "--flame",
            paramLabel = "DIR",
            description = "Link to the flame graphs in this folder: its files SCENARIO*.html.")
    private Optional<Path> flames = Optional.empty();

    @Unmatched
    private List<String> measuring = new ArrayList<>();

    ReportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        Optional<Path> folder = flames.map(console.directory()::resolve);
        if (folder.isPresent() && !Files.isDirectory(folder.get())) {
            throw wrong("--flame " + flames.get() + " found, expected a folder with flame graphs");
        }
        if (json.isPresent() && !measuring.isEmpty()) {
            throw wrong("'" + measuring.get(0)
                    + "' found beside --json, expected nothing that measures: leave out one of them");
        }
        Path page = console.directory().resolve(output);
        OutputFile.require(page);
        ReportDocument report = json.isPresent() ? read(json.get()) : measured();
        OutputFile.write(page, HtmlReport.render(report, FlameLinks.links(folder, page, report)));
        console.err().println("Wrote " + output);
        return report.exitCode();
    }

    /** What bench-code or count measures with the words that are not this command's own, and writes where they say. */
    private ReportDocument measured()
            throws ConfigurationException, LaunchException, IOException, InterruptedException {
        PositionalArguments typed = PositionalArguments.of(spec.commandLine(), measuring);
        List<String> words = new ArrayList<>(typed.names());
        if (typed.program().isEmpty()) {
            BenchCodeCommand scenarios = parsed("bench-code", words).getCommand();
            return ReportDocument.of(scenarios.written(EXAMPLE));
        }
        words.add("--");
        words.addAll(typed.program().get());
        CountCommand program = parsed("count", words).getCommand();
        return ReportDocument.of(program.written());
    }

    private CommandLine parsed(String command, List<String> words) {
        CommandLine line = spec.parent().subcommands().get(command);
        line.parseArgs(words.toArray(String[]::new));
        return line;
    }

    private ReportDocument read(Path source) throws IOException {
        try {
            Path file = console.directory().resolve(source);
            return ReportDocument.read(TextFile.read(file));
        } catch (NoSuchFileException e) {
            throw wrong("no file " + source + " found, expected one that bench-code --json has written");
        } catch (DocumentException e) {
            throw wrong(source + ", " + e.getMessage());
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
