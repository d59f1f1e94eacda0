package dev.postage.report.cli.options;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.check.CheckWriter;
import dev.postage.report.check.Gate;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.ResultWriter.Format;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.LineRun;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for limits, baselines, repetitions and output files. */
@Command(sortOptions = false)
public final class ReportOptions {
    private static final int MAX_REPEATS = 1_000;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            completionCandidates = MetricIdConverter.class,
            description = {
                "A limit such as '*:objects<=12', where * matches any program's name; can be repeated.",
                "METRIC: one of those listed below, per message. Prefix it with 'cold.' for the total of the"
                        + " one-message run, or with 'run.' for the total of the largest run. VALUE: a maximum"
                        + " (12), growth over the baseline (+5%%), or +5%%+50 for 5 %% or 50, whichever is"
                        + " more. Times may have a unit: 2us,"
                        + " +20%%+50ns."
            })
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description =
                    "Also measure peak.bytes, compiled.bytes or calls(package.Class#method), without setting a limit; can be repeated. Any other metric is always counted, and ranks the source lines.")
    private List<MetricId> metrics = new ArrayList<>();

    @Mixin
    private BaselineOptions baseline = new BaselineOptions();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description =
                    "Save the costs as this baseline: a text file in baselines/, to be committed. If it exists, this also shows what has changed, unless --baseline does.")
    private Optional<String> savedBaseline = Optional.empty();

    @Option(
            names = "--accept",
            description = "Record the causes of broken limits on growth as intended, in a new file beside the baseline."
                    + " Any other growth still fails.")
    private boolean accept;

    @Option(
            names = "--strict",
            negatable = true,
            description =
                    "Fail on one more object, instead of 2 %% more. A baseline stays strict until it is saved with --no-strict.")
    private Optional<Boolean> strict = Optional.empty();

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

    @Mixin
    private VerboseOption verbose = new VerboseOption();

    @Option(
            names = "--ratchet",
            description = "Exit with code 5 if a cost fell and none grew, as a reminder to save the baseline.")
    private boolean ratchet;

    @Option(
            names = "--repeat",
            paramLabel = "K",
            description = "Measure each scenario K times; exact counts must be identical every time. Default: 1, or 2"
                    + " with --prove.")
    private Optional<Integer> repeat = Optional.empty();

    @Option(
            names = "--prove",
            description = "Prove that the counts are exact: repeat every run and require identical counts, and add a"
                    + " run of 3N messages to check that the cost is linear.")
    private boolean prove;

    @Option(
            names = "--lines",
            negatable = true,
            description = "Show the most expensive lines of your own code, and which of them are waste. This takes one"
                    + " or two extra runs. It is the default for 'report', and for 'count' without a limit or baseline."
                    + " Lines are also measured to save a baseline or to explain a failure.")
    private Optional<Boolean> lines = Optional.empty();

    @Option(
            names = "--no-advice",
            paramLabel = "PLACE",
            description = "Give no advice on a line (Orders.java:32) or method (Orders#find); * matches anything. Can"
                    + " be repeated. The comment '// postage:ignore' does the same for its line.")
    private List<String> noAdvice = new ArrayList<>();

    @Mixin
    private TimedOption timed = new TimedOption();

    private boolean isCheck;

    /** Says that the command is meant to check, and so must not pass on a build server if it has only counted. */
    public void markAsCheck() {
        isCheck = true;
    }

    /** Makes {@code --lines} the default if there is nothing to check or save. */
    public void showLinesUnlessChecking() {
        if (limits.isEmpty() && !baseline.isNamed() && savedBaseline.isEmpty() && lines.isEmpty()) {
            lines = Optional.of(true);
        }
    }

    /**
     * Validates the options and reads the baseline, for programs from the command line. Any number of those share a
     * folder, so only a baseline that has one of them is taken unasked.
     *
     * @throws LaunchException if it is unclear which baseline to take
     * @throws IOException if a baseline cannot be read
     */
    public Gate gate(Session session, Baselines baselines, List<ScenarioPlan> plans)
            throws LaunchException, IOException {
        List<String> names = plans.stream().map(ScenarioPlan::name).toList();
        return gate(session, baselines, plans, choosesBaseline() ? baselines.namesWith(names) : List.of(), false);
    }

    /** Builds the gate for the scenarios of a configuration, which must all be in its baseline. */
    public Gate gate(Session session, ScenarioSelection selection) throws LaunchException, IOException {
        Baselines baselines = Baselines.nextTo(selection.configuration().file());
        List<ScenarioPlan> plans =
                selection.scenarios().stream().map(ConfiguredScenario::plan).toList();
        return gate(
                session, baselines, plans, choosesBaseline() ? baselines.names() : List.of(), selection.limitsGrowth());
    }

    /**
     * Whether the baseline is chosen automatically. Saving a baseline accepts today's costs, so it compares only if it
     * is asked to.
     */
    private boolean choosesBaseline() {
        return baseline.isOpen() && savedBaseline.isEmpty();
    }

    /**
     * @param usable the names of the baselines that may be taken unasked
     * @param limitsGrowth whether the scenarios' own limits need a baseline
     */
    private Gate gate(
            Session session, Baselines baselines, List<ScenarioPlan> plans, List<String> usable, boolean limitsGrowth)
            throws LaunchException, IOException {
        // the names of a service's results are only known once it has run
        List<String> scenarios = plans.stream().anyMatch(ScenarioPlan::isService)
                ? List.of()
                : plans.stream().map(ScenarioPlan::name).toList();
        List<ScopedLimit> parsed =
                limits.stream().map(text -> Requests.limit(text, scenarios)).toList();
        Requests.requireSizes(parsed, plans);
        Optional<String> saved = savedBaseline.map(Requests::baselineName);
        if (accept && saved.isPresent()) {
            throw new UsageException("--save-baseline accepts all growth, and --accept only what fails. Leave one out");
        }
        if (strict.equals(Optional.of(false)) && saved.isEmpty()) {
            throw new UsageException(
                    "--no-strict changes the limits that a baseline stores, so it needs --save-baseline");
        }
        Optional<String> chosen = baseline.choose(usable, session.console());
        if (accept && chosen.isEmpty()) {
            throw new UsageException("--accept needs a baseline. Save one with --save-baseline main");
        }
        Optional<BaselineFile> compared = Optional.empty();
        if (chosen.isPresent()) {
            BaselineFile file = AcceptFiles.of(baselines, chosen.get()).addedTo(baselines.read(chosen.get()));
            compared = Optional.of(strict.orElse(false) ? file.strict() : file);
            String hint = Requests.baselineHint(baselines, chosen.get());
            if (!hint.isEmpty()) {
                session.console().note("there is no baseline '" + chosen.get() + "'." + hint);
            }
        } else if (choosesBaseline()
                && (limitsGrowth
                        || parsed.stream().anyMatch(each -> each.limit().needsBaseline()))) {
            compared = Optional.of(BaselineFile.missing(Baselines.USUAL_NAME));
        }
        CheckWriter writer = new CheckWriter(
                writer(session.console()).showingLines(lines.orElse(false)).rankingBy(rankingMetric()),
                baselines,
                saved,
                compared.isEmpty() && saved.isPresent() && replaces(baselines, saved.get()),
                isCheck && session.console().isOnBuildServer(),
                strict,
                noAdvice());
        Gate.Runs runs = new Gate.Runs(
                MetricId.requested(metrics), measurements(), prove, timed.isSet(), lineRun(saved.isPresent()));
        return new Gate(session, compared, parsed, ratchet, accept, runs, writer);
    }

    private MetricId rankingMetric() {
        return metrics.stream()
                .filter(metric ->
                        metric.type().belongsToMethods() && !metric.type().onRequest())
                .findFirst()
                .orElse(Metric.INSTRUCTIONS);
    }

    /** Writes to the terminal and to the files that were named. */
    public ResultWriter writer(Console console) {
        return verbose.writer(console).keepingResult().to(Format.JSON, json).to(Format.MARKDOWN, markdown);
    }

    /** The lines and methods whose waste is left out. */
    public List<Glob> noAdvice() {
        return noAdvice.stream().map(Glob::new).toList();
    }

    private static boolean replaces(Baselines baselines, String name) throws IOException {
        baselines.requireWritable(name);
        return baselines.read(name).exists();
    }

    private LineRun lineRun(boolean saves) {
        if (lines.isPresent()) {
            return lines.get() ? LineRun.ALWAYS : LineRun.NEVER;
        }
        return saves ? LineRun.ALWAYS : LineRun.AFTER_FAILURE;
    }

    private int measurements() {
        int least = prove ? 2 : 1;
        int measurements = repeat.orElse(least);
        if (measurements < least || measurements > MAX_REPEATS) {
            throw new UsageException("--repeat " + measurements + " is out of range: use a number from " + least
                    + " to " + MAX_REPEATS + (prove ? ", because a proof compares at least two measurements" : ""));
        }
        return measurements;
    }

    public boolean prove() {
        return prove;
    }
}
