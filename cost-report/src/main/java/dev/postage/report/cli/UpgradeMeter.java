package dev.postage.report.cli;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.render.text.IncomparabilityFormatter;
import dev.postage.report.upgrade.ProgramMeter;
import dev.postage.report.upgrade.ScenarioMeter;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/**
 * Measures both sides of an upgrade as the options say.
 *
 * @param line the command, for error messages
 * @param series the runs of a program
 */
record UpgradeMeter(CommandLine line, JvmOptions jvm, RunSeries series, Console console, Cleanup cleanup)
        implements ProgramMeter, ScenarioMeter {

    @Override
    public ScenarioResult measure(ScenarioPlan plan, PrintStream printed) throws LaunchException, InterruptedException {
        Engine engine = jvm.engine(console, ProgramOptions.TIME_LIMIT, printed, cleanup);
        PlannedScenario scenario = new PlannedScenario(Scenario.of(plan.name(), Expectation.OPEN), plan, List.of());
        return measured(engine, request(List.of(scenario), series, 1, Owners.standard()))
                .results()
                .get(0);
    }

    @Override
    public Report measure(Configuration configuration, List<ConfiguredScenario> scenarios)
            throws LaunchException, InterruptedException {
        boolean needed = scenarios.stream().anyMatch(scenario -> scenario.plan().needsBroker());
        Optional<Broker> broker =
                needed ? Optional.of(BrokerChoice.of(configuration, Optional.empty(), line)) : Optional.empty();
        Engine engine = jvm.engine(console, configuration.timeLimit(), broker, Optional.empty(), cleanup);
        List<PlannedScenario> planned = scenarios.stream()
                .map(scenario -> new PlannedScenario(
                        scenario.scenario(),
                        jvm.clock()
                                .or(scenario::clock)
                                .map(scenario.plan()::timed)
                                .orElse(scenario.plan()),
                        List.of()))
                .toList();
        List<Long> deliveries = new Choice(line).deliveries(configuration.messages());
        Request request =
                request(planned, new RunSeries(deliveries, false, 1), configuration.jobs(), configuration.owners());
        return measured(engine, DefaultParallelism.byDefault(request, configuration));
    }

    @Override
    public List<String> obstacles(Judged result) {
        return result.verdict() instanceof Verdict.NotComparable verdict
                ? verdict.obstacles().stream()
                        .flatMap(obstacle -> IncomparabilityFormatter.lines(obstacle, "").stream())
                        .toList()
                : List.of();
    }

    @Override
    public Path javaHome() throws LaunchException {
        return JavaHome.choose(jvm.java().map(console.directory()::resolve), console.environment())
                .home();
    }

    private static Request request(List<PlannedScenario> scenarios, RunSeries series, int jobs, Owners owners) {
        return new Request(scenarios, series, jobs, owners, new Judge(Optional.empty(), List.of()), false);
    }

    private Report measured(Engine engine, Request request) throws LaunchException, InterruptedException {
        try (engine;
                ConsoleProgress progress = jvm.progress(console)) {
            return engine.report(request, progress);
        }
    }
}
