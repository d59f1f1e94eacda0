package dev.postage.report.cli;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.console.UsageException;
import dev.postage.report.cost.MetricId;
import dev.postage.report.measure.LineRun;
import dev.postage.report.output.DocumentWriter;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.session.Gate;
import dev.postage.report.session.Requests;
import dev.postage.report.session.Session;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for limits, baselines, repetitions and output files. */
@Command(sortOptions = false)
final class ReportOptions {
    private static final int MAX_REPEATS = 1_000;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            completionCandidates = MetricIdConverter.class,
            description = {
                "A limit on scenarios whose name fits the pattern; may be given several times.",
                "METRIC: one of those listed below, per message. With cold. in front it is the total of the"
                        + " one-message run, with run. that of the largest run. VALUE: a number, +P%% over the baseline, or +P%%+F to"
                        + " allow at least F more. Values for time may have a unit: 2us, +20%%+50ns."
            })
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description =
                    "Also count calls(package.Class#method), without limiting them; may be given several times. All other metrics"
                            + " are always counted.")
    private List<MetricId> metrics = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "Compare with this baseline. Its default limits allow 5 %% more instructions (more if the estimated time"
                            + " fell), 25 %% more estimated time, no more objects, and"
                            + " little more memory, I/O, SQL or waiting.")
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

    @Mixin
    private VerboseOption verbose = new VerboseOption();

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

    @Option(
            names = "--lines",
            negatable = true,
            description =
                    "Charge the cost to the source lines of your own code, in one or two further runs. By default this"
                            + " happens when a limit is broken, when a baseline is saved, and for the page of 'postage report'.")
    private Optional<Boolean> lines = Optional.empty();

    @Mixin
    private TimedOption timed = new TimedOption();

    /**
     * Validates the options and reads the baseline.
     *
     * @param scenarios the names of the scenarios that will be measured
     * @throws IOException if the baseline cannot be read
     */
    Gate gate(Session session, Baselines baselines, Collection<String> scenarios) throws IOException {
        if (renewedBaseline.isPresent() && (baseline.isPresent() || savedBaseline.isPresent())) {
            throw new UsageException("--renew-baseline and " + (baseline.isPresent() ? "--baseline" : "--save-baseline")
                    + " cannot be combined: renewing already compares and saves");
        }
        List<ScopedLimit> parsed =
                limits.stream().map(text -> limit(text, scenarios)).toList();
        Optional<BaselineFile> compared = baseline.isEmpty()
                ? Optional.empty()
                : Optional.of(baselines.read(Requests.baselineName(baseline.get())));
        Optional<String> saved = renewedBaseline.or(() -> savedBaseline).map(Requests::baselineName);
        ReportWriter writer = new ReportWriter(
                new DocumentWriter(session.console(), json, markdown, verbose.isSet()),
                baselines,
                saved,
                renewedBaseline.isPresent());
        return new Gate(
                session,
                compared,
                parsed,
                MetricId.requested(metrics),
                measurements(),
                prove,
                ratchet,
                timed.isSet(),
                lineRun(saved.isPresent()),
                writer);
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

    boolean prove() {
        return prove;
    }

    private ScopedLimit limit(String text, Collection<String> scenarios) {
        ScopedLimit limit = Requests.limit(text, scenarios);
        if (limit.limit().needsBaseline() && baseline.isEmpty()) {
            throw new UsageException(
                    "--limit " + text + " is relative to a baseline and none is given: add --baseline NAME");
        }
        return limit;
    }
}
