package dev.postage.report.cli;

import dev.postage.report.cli.options.DefaultPage;
import dev.postage.report.cli.options.PositionalArguments;
import dev.postage.report.compare.ProjectRun;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.FlameLinks;
import dev.postage.report.console.KeptResults;
import dev.postage.report.console.PageSources;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportFiles;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code postage report}: writes an HTML page from saved JSON or from a new measurement. */
@Command(
        name = "report",
        description = {
            "Writes a self-contained HTML report: the cost per message, where it goes, and what grew.",
            "FILE is a result that another command saved with --json. Without one, it first measures the"
                    + " scenarios in postage.yaml, the program after '--', or else the tests of the project.",
            "With --details, it prints all details of an earlier result instead, and measures nothing."
        },
        customSynopsis = {
            "postage report FILE [OPTIONS]",
            "       postage report --details [ID|FILE]",
            "       postage report [OPTIONS] [OPTIONS OF check]",
            "       postage report [OPTIONS] [OPTIONS OF count] -- PROGRAM"
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage report",
            "  postage report -- -cp app.jar com.example.Import {n}",
            "  postage report result.json -o report.html",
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
            description = "The output file. Default: report.html.")
    private Path output = Path.of("report.html");

    @Option(
            names = "--link-flames",
            paramLabel = "DIR",
            description = "Link to the flame graphs in this folder that are named SCENARIO*.html.")
    private Optional<Path> flames = Optional.empty();

    @Option(names = "--no-source", description = PageSources.HELP)
    private boolean noSource;

    @Option(
            names = "--details",
            arity = "0..1",
            paramLabel = "ID|FILE",
            description =
                    "Print a result as --verbose does: the one that a report names, a saved one, or else the latest of this folder.")
    private Optional<String> details = Optional.empty();

    @Unmatched
    private List<String> measuring = new ArrayList<>();

    ReportCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call()
            throws ConfigurationException, DocumentException, LaunchException, IOException, InterruptedException {
        requireKnownOptions();
        if (details.isPresent()) {
            return printDetails(details.get());
        }
        Optional<Path> folder = flames.map(console.directory()::resolve);
        if (folder.isPresent() && !Files.isDirectory(folder.get())) {
            throw new UsageException(flames.get() + " is not a folder. Name the folder that holds the flame graphs");
        }
        Optional<Path> saved = takeSavedResult();
        if (saved.isPresent() && takeSavedResult().isPresent()) {
            throw new UsageException(
                    "report reads one saved result. To combine several, or to write JSON, use 'postage merge'");
        }
        if (saved.isPresent() && !measuring.isEmpty()) {
            throw new UsageException("'" + measuring.getFirst() + "' is for a new measurement, but " + saved.get()
                    + " is a saved one. Leave out one of them");
        }
        Path page = DefaultPage.require(spec, console.directory().resolve(output));
        OutputFile.require(page);
        if (saved.filter(file -> console.directory().resolve(file).normalize().equals(page.normalize()))
                .isPresent()) {
            throw new UsageException(
                    "-o " + output + " would overwrite the result. Choose another name, such as report.html");
        }
        Result report = saved.isPresent() ? new ReportFiles(console.directory()).read(saved.get()) : measured();
        OutputFile.write(
                page,
                HtmlReport.render(report, FlameLinks.links(folder, page, report), PageSources.of(console, noSource)));
        console.err().println("Wrote " + output);
        return report.exitCode();
    }

    /**
     * This command passes on what it does not know, so a typo would be reported as another command's, or as a
     * measurement.
     */
    private void requireKnownOptions() {
        List<CommandLine> commands = List.of(
                spec.commandLine(),
                spec.parent().subcommands().get("check"),
                spec.parent().subcommands().get("count"));
        List<String> known = commands.stream()
                .flatMap(line -> FailureHandler.options(line).stream())
                // check and count would write this file, which the user probably wants to have read
                .filter(option -> !option.equals("--json"))
                .filter(option -> !option.equals("--watch"))
                .distinct()
                .toList();
        for (String option : Typos.optionsIn(
                PositionalArguments.of(spec.commandLine(), measuring).names())) {
            if (option.startsWith("--") && !known.contains(option)) {
                throw new UsageException(Typos.message(option, known));
            }
        }
    }

    private int printDetails(String name) throws DocumentException, IOException {
        if (!measuring.isEmpty()
                || spec.commandLine().getParseResult().matchedOptions().size() > 1) {
            throw new UsageException("--details only prints an earlier result. Leave out the other arguments");
        }
        Result report = name.matches("[0-9]*")
                ? new KeptResults(console).find(name)
                : new ReportFiles(console.directory()).read(Path.of(name));
        boolean hasLines = report.differences().isEmpty()
                && report.measured().stream()
                        .anyMatch(measured -> measured.sourceLines().isPresent());
        new ResultWriter(console, true).showingLines(hasLines).print(report, true);
        return report.exitCode();
    }

    /**
     * Removes and returns the first argument if it names a saved result. Any other first argument is an option, the
     * number of messages, a mistaken scenario or part of a program.
     */
    private Optional<Path> takeSavedResult() {
        List<String> names =
                PositionalArguments.of(spec.commandLine(), measuring).names();
        return names.isEmpty() || !isFileName(names.getFirst())
                ? Optional.empty()
                : Optional.of(Path.of(measuring.removeFirst()));
    }

    private boolean isFileName(String word) {
        return !word.matches("-.*|[0-9]+")
                && (word.matches(".*[./\\\\].*")
                        || Files.exists(console.directory().resolve(word)));
    }

    /** Runs check or count with the arguments that this command does not know. */
    private Result measured() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        PositionalArguments typed = PositionalArguments.of(spec.commandLine(), measuring);
        List<String> words = new ArrayList<>(typed.names());
        if (words.stream().noneMatch(word -> word.matches("--(no-)?lines(=.*)?"))) {
            words.addFirst("--lines");
        }
        boolean tests = words.contains("--tests")
                || (ProjectRun.isDefault(console) && words.stream().noneMatch(word -> word.startsWith("--config")));
        if (typed.program().isEmpty() && !tests) {
            CheckCommand scenarios = parsed("check", words).getCommand();
            return scenarios.written(EXAMPLE).document();
        }
        words.add("--");
        words.addAll(typed.program().orElse(List.of()));
        CountCommand count = parsed("count", words).getCommand();
        return count.written();
    }

    private CommandLine parsed(String command, List<String> words) {
        CommandLine line = spec.parent().subcommands().get(command);
        line.parseArgs(words.toArray(String[]::new));
        return line;
    }
}
