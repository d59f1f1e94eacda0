package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.files.OutputFile;
import dev.postage.report.output.JobSummary;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.points.CountedPoints;
import dev.postage.report.points.PointBaseline;
import dev.postage.report.points.PointBaselineFile;
import dev.postage.report.points.PointJson;
import dev.postage.report.points.PointJudge;
import dev.postage.report.points.PointReport;
import dev.postage.report.points.PointsReader;
import dev.postage.report.render.markdown.PointMarkdown;
import dev.postage.report.render.terminal.PointTable;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what the agent has counted in JVMs that users start themselves. */
@Command(
        name = "read",
        description = {
            "Prints what each test and each listener cost in JVMs that were started with -javaagent:postage.jar.",
            "Several files, such as those of a build's forks, are added up."
        },
        customSynopsis = "postage read [OPTIONS] [FILE|FOLDER...]",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every limit holds, or none was given",
            "1:something failed: no counts file, a damaged one, or a baseline that is missing",
            "2:wrong usage",
            "3:a limit is broken",
            "4:limits cannot be judged: something was not counted, or the baseline has other conditions"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage read target/postage",
            "  postage read --limit '*OrderTest.*:objects<=2000' target/postage/*.counts",
            "  postage read --save-baseline main && git add baselines"
        })
final class Read implements Callable<Integer> {
    private static final int MOST = 40;

    private final Console console;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Counts files, or folders with some. Default: target/postage and build/postage.")
    private List<String> files = new ArrayList<>();

    @Option(names = "--all", description = "List all, not only the " + MOST + " that cost most.")
    private boolean all;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            description = {
                "A limit on each run of those whose name (package.Class.method) fits the pattern; may be given several times.",
                "METRIC: instructions, objects, bytes, of later runs where there are some, or behind cold. of first ones."
                        + " VALUE: a number, or +P%% against the baseline, or +P%%+F with an absolute floor."
            })
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "Compare with this baseline; by default at most 5 %% more instructions, and no more objects in later"
                            + " runs.")
    private Optional<String> baseline = Optional.empty();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description = "Save the costs as this baseline, baselines/NAME.tests, made for version control.")
    private Optional<String> savedBaseline = Optional.empty();

    @Option(
            names = "--json",
            paramLabel = "FILE|-",
            description = "Write the result as JSON; '-' writes it to standard output and the table to standard error.")
    private Optional<String> json = Optional.empty();

    @Option(
            names = "--markdown",
            paramLabel = "FILE",
            description = "Write the result as markdown for a pull request. In a job of GitHub Actions the same text is"
                    + " added to the job's summary, without this option too.")
    private Optional<String> markdown = Optional.empty();

    @Option(
            names = "--flame",
            paramLabel = "FILE",
            description =
                    "Write a flame graph of the tests and delivery points; the agent needs tree=on. The ending says as"
                            + " what: .html, .svg, .speedscope.json, .collapsed.")
    private Optional<String> flame = Optional.empty();

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = TreeOptions.MetricConverter.class,
            description =
                    "What the widths of the flame graph are: instructions, objects or bytes. Default: instructions.")
    private Metric metric = Metric.INSTRUCTIONS;

    Read(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        Optional<ReadFlame> graph = Optional.empty();
        if (flame.isPresent()) {
            graph = Optional.of(ReadFlame.of(path(flame.get()), spec.commandLine()));
        }
        requirePlaces();
        Set<Path> found = new ReadFiles(console.directory()).find(files);
        CountedPoints counted = PointsReader.read(found);
        if (counted.points().isEmpty()) {
            throw new IOException("no test and no delivery point found in "
                    + PlainText.counted(found.size(), "counts file")
                    + ", expected one that ran: name others to the agent with test=package.Class#method or"
                    + " delivery=package.Class#method; it tells none apart with apart=off or pin=on");
        }
        if (graph.isPresent()) {
            ReadFlame.requirePaths(counted);
        }
        List<ScopedLimit> parsed = limits(counted);
        Optional<PointReport.Compared> compared = compared(counted);
        if (baseline.isPresent() && compared.isEmpty() && savedBaseline.isPresent()) {
            console.err()
                    .println("postage: growth was NOT CHECKED, because baseline " + baseline.get()
                            + " does not exist yet");
        } else if (baseline.isPresent() && compared.isEmpty()) {
            throw new IOException("no baseline " + console.directory().relativize(baselineFile(baseline.get()))
                    + " found: save one with --save-baseline " + baseline.get());
        }
        PointReport report = new PointReport(
                counted,
                compared,
                new PointJudge(parsed, compared).checks(counted),
                ReadFiles.unfinished(found),
                savedBaseline.isPresent());
        write(report);
        if (graph.isPresent()) {
            graph.get().write(counted, metric);
        }
        return finished(report);
    }

    /** Before anything is read. */
    private void requirePlaces() throws IOException {
        for (Optional<String> file :
                List.of(json.filter(name -> !name.equals(ReportWriter.STANDARD_OUTPUT)), markdown)) {
            if (file.isPresent()) {
                OutputFile.require(path(file.get()));
            }
        }
        for (Optional<String> name : List.of(baseline, savedBaseline)) {
            if (name.isPresent() && !Baselines.isName(name.get())) {
                throw wrong("baseline name '" + name.get()
                        + "' found, expected a letter or digit, then letters, digits, dots, dashes and underscores");
            }
        }
        if (savedBaseline.isPresent()) {
            OutputFile.requireWithFolder(baselineFile(savedBaseline.get()));
        }
    }

    private List<ScopedLimit> limits(CountedPoints counted) {
        List<String> names = counted.points().stream()
                .flatMap(point -> point.names().stream())
                .toList();
        List<ScopedLimit> parsed = new ArrayList<>();
        for (String text : limits) {
            try {
                ScopedLimit limit = ScopedLimit.parse(text);
                if (limit.limit().measure().phase() == Phase.RUN) {
                    throw wrong("--limit " + text + " is on a whole run of a program, expected a limit on "
                            + limit.limit().measure().id().displayName() + " of a test or delivery point");
                }
                if (limit.fitsNone(names)) {
                    throw wrong("--limit " + text + " fits no test and no delivery point, expected a pattern such as '*"
                            + names.get(0).substring(names.get(0).lastIndexOf('.')) + "' for " + names.get(0));
                }
                if (limit.limit().needsBaseline() && baseline.isEmpty()) {
                    throw wrong(
                            "--limit " + text + " is relative to a baseline and none is given: add --baseline NAME");
                }
                parsed.add(limit);
            } catch (LimitException e) {
                throw wrong(e.getMessage());
            }
        }
        return parsed;
    }

    private Optional<PointReport.Compared> compared(CountedPoints counted) throws IOException {
        if (baseline.isEmpty() || !Files.exists(baselineFile(baseline.get()))) {
            return Optional.empty();
        }
        PointBaseline before = PointBaselineFile.read(baselineFile(baseline.get()));
        return Optional.of(new PointReport.Compared(
                baseline.get(), before, before.conditions().differencesTo(counted.conditions())));
    }

    private void write(PointReport report) throws IOException {
        boolean jsonOnOut = json.filter(ReportWriter.STANDARD_OUTPUT::equals).isPresent();
        PrintStream table = jsonOnOut ? console.err() : console.out();
        console.summary()
                .printAllButLastLine(
                        table, PointTable.render(report, all ? Integer.MAX_VALUE : MOST, console.coloured(table)));
        String text = PointMarkdown.render(report);
        new JobSummary(console).add(text);
        if (jsonOnOut) {
            console.out().print(PointJson.of(report));
            console.out().flush();
        } else if (json.isPresent()) {
            OutputFile.write(path(json.get()), PointJson.of(report));
        }
        if (markdown.isPresent()) {
            OutputFile.write(path(markdown.get()), text);
        }
    }

    /** Saves the baseline where the numbers are whole, and says what is missing. */
    private int finished(PointReport report) throws IOException {
        if (savedBaseline.isPresent() && report.inPart()) {
            console.err()
                    .println("postage: baseline " + savedBaseline.get() + " is not saved, because not all was counted");
        } else if (savedBaseline.isPresent()) {
            Path file = baselineFile(savedBaseline.get());
            PointBaseline costs = PointBaseline.of(report.counted());
            PointBaselineFile.write(Files.exists(file) ? costs.keeping(PointBaselineFile.read(file)) : costs, file);
            console.err().println("Saved " + console.directory().relativize(file));
        }
        return report.exitCode().code();
    }

    private Path baselineFile(String name) {
        return path("baselines").resolve(name + ".tests");
    }

    private Path path(String name) {
        return console.directory().resolve(name);
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
