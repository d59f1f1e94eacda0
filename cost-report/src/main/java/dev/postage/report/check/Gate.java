package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.Parallelism;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.StoppedException;
import dev.postage.report.measure.timing.SecondOpinion;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What {@code count} and {@code check} share: measures under the conditions of the baseline, checks the limits, and
 * writes the report.
 *
 * @param baseline the baseline to compare with
 * @param limits the limits of the command line
 * @param ratchet whether an improvement has its own exit code
 * @param accepts whether the causes of broken limits on growth are recorded as intended
 */
public record Gate(
        Session session,
        Optional<BaselineFile> baseline,
        List<ScopedLimit> limits,
        boolean ratchet,
        boolean accepts,
        Runs runs,
        CheckWriter writer) {

    /**
     * The runs that the user has asked for.
     *
     * @param metrics the labels of further metrics to count
     * @param measurements how often all runs are made
     * @param prove whether to prove that the numbers are exact and linear
     * @param timed whether the scenarios are also timed, uncounted
     * @param lines when they are also measured by source line
     */
    public record Runs(List<String> metrics, int measurements, boolean prove, boolean timed, LineRun lines) {}

    /**
     * The job for a program from the command line.
     *
     * @throws IOException if a file could not be written
     */
    public Job job(ScenarioPlan plan, Expectation expectation, MessageCount messages) throws IOException {
        PlannedScenario scenario =
                new PlannedScenario(Scenario.of(plan.name(), expectation), plan, List.of(), List.of());
        Request request = new Request(
                List.of(adapted(scenario, Optional.empty())),
                series(messages.deliveries()),
                new Parallelism(1, true),
                Owners.standard(),
                judge(),
                ratchet);
        writer.requireWritable();
        constrain(messages, plan.name());
        return new Job(this, request, messages, Session.PROGRAM_TIME_LIMIT, Optional.empty());
    }

    private void constrain(MessageCount messages, String scenario) throws IOException {
        baseline.flatMap(file -> file.scenario(scenario).entry())
                .ifPresent(saved -> messages.follow(saved.figures().messages()));
        writer.replaced(scenario)
                .ifPresent(saved -> messages.keepFor(saved.figures().messages()));
        messages.fixFor(limits);
        if (runs.prove) {
            messages.fix();
        }
    }

    /**
     * The job for scenarios of a configuration.
     *
     * @param messages N, if the user gave it
     * @param jobs how many to measure at once, if the user gave it
     * @param broker the name or address that the user gave
     * @throws IOException if a file could not be written
     */
    public Job job(
            ScenarioSelection selection, Optional<Long> messages, Optional<Integer> jobs, Optional<String> broker)
            throws IOException {
        Configuration configuration = selection.configuration();
        RunSeries series = series(
                Requests.deliveries(messages.orElse(configuration.defaults().messages())));
        Request request = selection.request(
                each -> adapted(messages.isPresent() ? asRequested(each.planned()) : each.planned(), each.clock()),
                series,
                jobs,
                judge(),
                ratchet);
        Optional<Broker> needed = selection.brokerIfNeeded(broker);
        writer.requireWritable();
        return new Job(
                this,
                request,
                MessageCount.exactly(series.deliveries()),
                configuration.defaults().timeLimit(),
                needed);
    }

    /** The user's N also applies to a benchmark, which would otherwise get its own. */
    private static PlannedScenario asRequested(PlannedScenario planned) {
        return new PlannedScenario(
                planned.scenario(),
                BenchmarkCase.asRequested(planned.plan()),
                planned.limits(),
                planned.endpointLimits());
    }

    WrittenReport measure(Job job) throws LaunchException, IOException, InterruptedException {
        Request request = job.request();
        Engine engine = job.engine(session);
        Report report;
        try {
            report = withUnmatchedLimits(session.report(engine, request, job.messages(), () -> {}, preview(request)));
        } catch (StoppedException e) {
            // the scenarios that are done are written like a complete report, and the signal decides the exit code
            return writer.write(e.report());
        }
        report = new StaleClasses(session).marked(report, job.plans());
        if (accepts) {
            report = new Accepting(this, request).apply(report);
        }
        Set<String> benchmarks = request.scenarios().stream()
                .filter(each -> BenchmarkCase.isOne(each.plan()))
                .map(each -> each.scenario().name())
                .collect(Collectors.toSet());
        return writer.write(report, runs.timed ? timings(engine, job.plans(), report) : List.of(), benchmarks);
    }

    /**
     * What prints an early table, if one can be shown. Each service is counted by itself, and an early table must have
     * all rows.
     */
    private Optional<Consumer<Report>> preview(Request request) {
        boolean atOnce = request.scenarios().size() == 1
                || request.scenarios().stream().noneMatch(each -> each.plan().isService());
        return atOnce
                        && baseline.isEmpty()
                        && limits.isEmpty()
                        && writer.writer().showsLines()
                ? Optional.of(counted -> writer.writer().preview(Result.of(counted)))
                : Optional.empty();
    }

    /**
     * Adds a result for each limit that matches nothing. Only the limits on a service can still turn out to match
     * nothing. After a failure, its results are missing anyway.
     */
    Report withUnmatchedLimits(Report report) {
        List<ScenarioResult> results = new ArrayList<>(report.results());
        if (report.judged().size() == results.size()) {
            results.addAll(judge().unmatchedLimits(
                            results.stream().map(ScenarioResult::scenario).toList()));
        }
        return new Report(results, report.ratchet());
    }

    private List<Timing> timings(Engine engine, List<ScenarioPlan> plans, Report report) {
        try (ConsoleProgress progress = session.progress()) {
            return new SecondOpinion(engine, progress).of(Result.of(report), plans);
        } catch (InterruptedException _) {
            // the counts are complete, so they are written like those of a stopped measurement
            return List.of();
        }
    }

    /** @param configuredClock the scenario's own, which only the command line overrides */
    private PlannedScenario adapted(PlannedScenario planned, Optional<Clock> configuredClock) {
        Scenario scenario = planned.scenario();
        if (runs.prove && scenario.expectation() == Expectation.OPEN) {
            scenario = new Scenario(scenario.name(), Expectation.EXACT, scenario.placement());
        }
        if (planned.plan().isService() && scenario.expectation() == Expectation.EXACT) {
            throw new UsageException("the counts of the service '" + scenario.name()
                    + "' depend on timing, so they cannot be exact: leave out " + (runs.prove ? "--prove" : "--exact"));
        }
        ScenarioPlan plan = new BaselineConditions(baseline)
                .in(planned.plan(), session.settings().clock().or(() -> configuredClock));
        return new PlannedScenario(
                scenario, plan.withMetrics(runs.metrics), planned.limits(), planned.endpointLimits());
    }

    private RunSeries series(List<Long> deliveries) {
        RunSeries series = new RunSeries(deliveries, runs.prove, runs.measurements).withLines(runs.lines);
        if (writer.baseline().isPresent() || runs.timed || runs.metrics.contains(Compilation.BYTES.label())) {
            series = series.withCompiledCode();
        }
        return writer.baseline().isPresent() || judge().needsSpread() ? series.withConfirmation() : series;
    }

    private Judge judge() {
        return new Judge(baseline, limits);
    }
}
