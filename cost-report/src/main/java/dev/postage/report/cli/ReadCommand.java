package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.cli.options.BaselineOptions;
import dev.postage.report.cli.options.MetricIdConverter;
import dev.postage.report.cli.options.VerboseOption;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.Progress;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.ResultWriter.Format;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestedLines;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.profile.SuiteFlame;
import dev.postage.report.read.NoTestsException;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.read.SuiteLineSearch;
import dev.postage.report.read.SuiteReader;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.SuiteLineCosts;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.SourceVersion;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.overall.ExitPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage read}: reports the costs of tests and listeners in JVMs that users start themselves. */
@Command(
        name = "read",
        description = {
            "Reports the cost of each test, endpoint and listener in JVMs that ran with -javaagent:postage.jar.",
            "Counts from several files, such as a build's forked JVMs, are added up."
        },
        customSynopsis = "postage read [OPTIONS] [FILE|FOLDER...]",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all limits are met, or there are none and this is no build server",
            "1:a counts file is missing or damaged, or the baseline is missing",
            "2:invalid usage",
            "3:a limit is broken",
            "4:the limits cannot be checked: no test could be compared, the counts are incomplete, or the baseline was recorded under different"
                    + " conditions"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage read target/postage",
            "  postage read --limit '*OrderTest.*:objects<=2000' target/postage/*.counts",
            "  postage read --limit 'POST /orders:sql.statements<=4'",
            "  postage read --save-baseline main && git add baselines"
        })
final class ReadCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Counts files, or folders that contain them. Default: target/postage and build/postage.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--all",
            description = "List every test and request, not only the " + Verbosity.MAX_TESTS + " most expensive.")
    private boolean all;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            completionCandidates = MetricIdConverter.Counted.class,
            description = {
                "A limit on each run of the tests or requests whose name (package.Class.method, POST /orders)"
                        + " matches the pattern; can be repeated.",
                "METRIC: one of those listed below. It applies to a test's later runs if there are any; prefix it with"
                        + " 'cold.' for first runs. VALUE: a maximum (12), growth over the baseline (+5%%), or +5%%+50 for"
                        + " 5 %% or 50, whichever is more."
            })
    private List<String> limits = new ArrayList<>();

    @Mixin
    private BaselineOptions baselineOptions = new BaselineOptions();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description = "Save the costs as this baseline: the text file baselines/NAME.tests, to be committed.")
    private Optional<String> savedBaseline = Optional.empty();

    @Option(
            names = "--strict",
            negatable = true,
            description =
                    "Also fail on small growth, such as 5 %% more instructions. A baseline remembers the choice that it was saved with.")
    private Optional<Boolean> strict = Optional.empty();

    @Option(
            names = "--require-checked",
            description = "Exit with code 4 if any changed method was not run by a checked test.")
    private boolean requireChecked;

    @Option(
            names = "--rerun",
            paramLabel = "FILE|FOLDER",
            description =
                    "The counts of a second run of the same code. A test passes a default limit if it keeps it in either run.")
    private List<String> rerun = new ArrayList<>();

    @Option(
            names = "--json",
            paramLabel = "FILE|-",
            description = "Write the result as JSON; '-' writes it to standard output and the table to standard error.")
    private Optional<Path> json = Optional.empty();

    @Option(
            names = "--markdown",
            paramLabel = "FILE",
            description = "Write the result as Markdown for a pull request. On GitHub Actions, it is added to the job"
                    + " summary even without this option.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--flame",
            paramLabel = "FILE",
            description = "Write a flame graph of the tests and requests; requires the agent option tree=on. The"
                    + " extension selects the format: .html, .svg, .speedscope.json, .collapsed.")
    private Optional<String> flame = Optional.empty();

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description = "The metric to draw in the flame graph. Default: instructions.")
    private MetricId metric = Metric.INSTRUCTIONS;

    /** For build plugins: a filter may leave a module without tests, and its JVM still starts. */
    @Option(names = "--allow-empty", hidden = true)
    private boolean allowEmpty;

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    ReadCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws LaunchException, LimitException, IOException {
        try {
            return read();
        } catch (NoTestsException e) {
            if (!allowEmpty) {
                throw e;
            }
            console.note("NOTHING WAS CHECKED OR SAVED, because " + e.getMessage());
            return ExitCode.WITHIN_LIMITS.code();
        }
    }

    private int read() throws LaunchException, LimitException, IOException {
        requireNoTime();
        Optional<SuiteFlame> graph = flame.isPresent()
                ? Optional.of(new SuiteFlame(console.directory().resolve(flame.get()), metric))
                : Optional.empty();
        ResultWriter writer = verbose.writer(console).to(Format.JSON, json).to(Format.MARKDOWN, markdown);
        writer.requireWritable();
        Baselines saved = new Baselines(console.directory().resolve("baselines"));
        Optional<String> baseline =
                baselineOptions.choose(savedBaseline.isPresent() ? List.of() : saved.suiteNames(), console);
        SuiteGate gate =
                new SuiteGate(console.directory(), limits, baseline, savedBaseline.map(Requests::baselineName), strict);
        gate.requireWritable();
        Reading result = check(gate, graph);
        writer.print(result.report(), all);
        writer.writeFiles(result.report());
        if (graph.isPresent()) {
            graph.get().write(result.suite().orElseThrow()).ifPresent(console::note);
        }
        if (savedBaseline.isPresent()) {
            save(gate, result.suite().orElseThrow());
        }
        return result.report().exitCode();
    }

    /** @param suite only if it is to be drawn or saved, because rendering thousands of tests needs the memory that it takes */
    private record Reading(Result report, Optional<SuiteCost> suite) {}

    private Reading check(SuiteGate gate, Optional<SuiteFlame> graph) throws LimitException, IOException {
        SuiteCost suite;
        JudgedSuite judged;
        try (Progress.Activity activity = console.progress().begin("reading the counts files")) {
            suite = SuiteReader.read(console.directory(), files);
            if (graph.isPresent()) {
                graph.get().requireData(suite);
            }
            if (requireChecked) {
                gate.requireAllCode(suite);
            }
            activity.describe("checking the tests against their limits");
            judged = gate.judge(
                    suite,
                    rerun.isEmpty() ? Optional.empty() : Optional.of(SuiteReader.read(console.directory(), rerun)));
        }
        if (gate.baseline().isPresent() && judged.comparability().baseline().isEmpty()) {
            console.note("growth was NOT CHECKED, because baseline "
                    + gate.baseline().get() + " does not exist yet");
        }
        SuiteLineSearch search = new SuiteLineSearch(
                new WasteSearch(new ClassFiles(List.of()), new SourceFiles(console.directory(), console.environment())),
                List.of(),
                (_, _) -> SourceVersion.unknown("Only 'postage report' knows what the tests were compiled from."));
        Optional<SuiteLineCosts> lines =
                Optional.of(suite).filter(TestedLines::areIn).map(search::in);
        Draft draft = Draft.of(TestSuite.of(judged, savedBaseline.isPresent(), lines));
        boolean needsLimits = savedBaseline.isEmpty() && console.isOnBuildServer();
        Result report = savedBaseline.isPresent() && !requireChecked
                ? draft.finish()
                : draft.finishCheck(new ExitPolicy.Demands(requireChecked, needsLimits));
        boolean stillNeeded = graph.isPresent() || savedBaseline.isPresent();
        return new Reading(report, stillNeeded ? Optional.of(suite) : Optional.empty());
    }

    private void save(SuiteGate gate, SuiteCost suite) throws IOException {
        long dropped = gate.droppedBySaving(suite);
        if (dropped > 0) {
            console.note(
                    "dropped from the baseline, because they did not run this time and were recorded under different conditions: "
                            + dropped);
        }
        console.say(gate.save(suite)
                .map(file -> "Saved " + console.directory().relativize(file))
                .orElse("postage: baseline " + savedBaseline.orElseThrow()
                        + " was not saved, because the counts are incomplete"));
    }

    private void requireNoTime() throws LimitException {
        boolean asked = metric.type().isTime();
        for (String limit : limits) {
            asked |= ScopedLimit.parse(limit).limit().measure().id().type().isTime();
        }
        if (asked) {
            throw new UsageException(
                    "'postage read' cannot estimate time, because the agent cannot see the work of intrinsics in a JVM"
                            + " that Postage did not start. Use @MessageCost or 'postage count' instead");
        }
    }
}
