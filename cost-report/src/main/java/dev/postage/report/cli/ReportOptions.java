package dev.postage.report.cli;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.console.Console;
import dev.postage.report.console.UsageException;
import dev.postage.report.cost.MetricId;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.session.Requests;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options for limits, baselines, repetitions and output files. */
@Command(sortOptions = false)
final class ReportOptions {
    private static final int MAX_REPEATS = 1_000;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            description = {
                "A limit on scenarios whose name fits the pattern; may be given several times.",
                "METRIC: instructions, objects, bytes or calls(package.Class#method), per message. With cold. in front it is the total of the"
                        + " one-message run, with run. that of the largest run. VALUE: a number, +P%% over the baseline, or +P%%+F to"
                        + " allow at least F more."
            })
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description = "Also count calls(package.Class#method), without limiting it; may be given several times.")
    private List<MetricId> metrics = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "Compare with this baseline. Without a limit, 5 %% more instructions are allowed and no object more.")
    private Optional<String> baseline = Optional.empty();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description = "Save the costs as this baseline: a text file in baselines/, to be committed.")
    private Optional<String> savedBaseline = Optional.empty();

    @Option(
            names = "--renew-baseline",
            paramLabel = "NAME",
            description =
                    "Measure, show what has changed since this baseline was saved, and save it again: after an upgrade of"
                            + " Java, or when a message is meant to cost more.")
    private Optional<String> renewedBaseline = Optional.empty();

    @Option(
            names = "--json",
            paramLabel = "FILE|-",
            description = "Write the result as JSON; '-' writes it to standard output and the table to standard error.")
    private Optional<String> json = Optional.empty();

    @Option(
            names = "--markdown",
            paramLabel = "FILE",
            description =
                    "Write the result as markdown for a pull request. GitHub Actions shows it in the job's summary"
                            + " without this option, too.")
    private Optional<String> markdown = Optional.empty();

    @Option(names = "--ratchet", description = "Exit with 5 when nothing grew and something shrank.")
    private boolean ratchet;

    @Option(
            names = "--repeat",
            paramLabel = "K",
            description = "Measure each scenario K times; exact numbers have to be the same each time. Default: 1, with"
                    + " --prove 2.")
    private Optional<Integer> repeat = Optional.empty();

    @Option(
            names = "--prove",
            description = "Prove that the numbers are exact: make every run twice, which has to count the same, and run"
                    + " 3N messages too, to see that the last N cost what N cost before.")
    private boolean prove;

    /**
     * The runs that the options ask for.
     *
     * @param deliveries the sizes of the runs that are always made
     * @param judge may need the spread of varying numbers
     */
    RunSeries series(List<Long> deliveries, Judge judge) {
        int least = prove ? 2 : 1;
        int measurements = repeat.orElse(least);
        if (measurements < least || measurements > MAX_REPEATS) {
            throw new UsageException("--repeat " + measurements + " is out of range: use a number from " + least
                    + " to " + MAX_REPEATS + (prove ? ": a proof compares at least two measurements" : ""));
        }
        RunSeries series = new RunSeries(deliveries, prove, measurements);
        return savedBaseline.isPresent() || renewedBaseline.isPresent() || judge.needsSpread()
                ? series.withConfirmation()
                : series;
    }

    /** The labels of the metrics that were requested without a limit. */
    List<String> metrics() {
        return MetricId.requested(metrics);
    }

    boolean prove() {
        return prove;
    }

    /** Whether improvements have an exit code of their own. */
    boolean ratchet() {
        return ratchet;
    }

    /**
     * Checks the output files and returns their writer.
     *
     * @throws IOException if one of them cannot be written
     */
    ReportWriter writer(Console console, Baselines baselines) throws IOException {
        savedBaseline.ifPresent(Requests::baselineName);
        if (renewedBaseline.isPresent()) {
            checkRenewed(renewedBaseline.get(), baselines);
        }
        Optional<String> written = renewedBaseline.or(() -> savedBaseline);
        if (written.isPresent()) {
            baselines.requireWritable(written.get());
        }
        console.requireWritable(List.of(
                json.filter(name -> !name.equals(ReportWriter.STANDARD_OUTPUT)).map(Path::of), markdown.map(Path::of)));
        return new ReportWriter(
                console, baselines, new ReportWriter.Wanted(json, markdown, written, renewedBaseline.isPresent()));
    }

    /**
     * Reads the baseline to compare with, if any.
     *
     * @throws IOException if it cannot be read
     */
    Optional<BaselineFile> baseline(Baselines baselines) throws IOException {
        return baseline.isEmpty()
                ? Optional.empty()
                : Optional.of(baselines.read(Requests.baselineName(baseline.get())));
    }

    /** The limits of the command line, for scenarios with these names. */
    List<ScopedLimit> limits(Collection<String> scenarios) {
        return limits.stream().map(text -> limit(text, scenarios)).toList();
    }

    private ScopedLimit limit(String text, Collection<String> scenarios) {
        ScopedLimit limit = Requests.limit(text, scenarios);
        if (limit.limit().needsBaseline() && baseline.isEmpty()) {
            throw new UsageException(
                    "--limit " + text + " is relative to a baseline and none is given: add --baseline NAME");
        }
        return limit;
    }

    private void checkRenewed(String name, Baselines baselines) throws IOException {
        Requests.baselineName(name);
        if (baseline.isPresent() || savedBaseline.isPresent()) {
            throw new UsageException("--renew-baseline and " + (baseline.isPresent() ? "--baseline" : "--save-baseline")
                    + " cannot be combined: renewing already compares and saves");
        }
        if (!baselines.read(name).exists()) {
            throw new UsageException(
                    "no baseline '" + name + "' exists to renew: save the first with --save-baseline " + name);
        }
    }
}
