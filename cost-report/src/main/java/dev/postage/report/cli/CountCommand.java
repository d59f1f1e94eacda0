package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures any Java program. */
@Command(
        name = "count",
        description = "Measures what one message costs any Java program that can be told how many to handle.",
        customSynopsis = "postage count [OPTIONS] -- PROGRAM",
        mixinStandardHelpOptions = true,
        footer = {
            "  postage count -- -cp target/classes com.example.Import {n}",
            "  postage count --delivery 'com.example.Import#row' -- -jar app.jar --rows={n}",
            "  postage count --limit '*:objects<=12' -- -cp app.jar com.example.Import {n}"
        })
final class CountCommand implements Callable<Integer> {
    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Option(
            names = "--exact",
            description = "Fail with exit code 4 unless all JVMs count the same, whatever the limits are.")
    private boolean exact;

    @Option(
            names = "--varies",
            description =
                    "The numbers are known to differ from run to run: measure once and check the given limits. With a"
                            + " baseline, measure three times and fail on growth beyond the spread.")
    private boolean varies;

    @Mixin
    private ReportOptions reporting = new ReportOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description =
                    "What you type after 'java', with {n} for the number of messages: -cp PATH MAIN, or -jar FILE, and arguments.")
    private List<String> words = new ArrayList<>();

    CountCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        return written().exitCode().code();
    }

    /** Measures, and writes the result wherever it was asked for. */
    Report written() throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = program.plan(words, console).withMetrics(reporting.metrics());
        if (varies && (exact || reporting.prove())) {
            throw new ParameterException(
                    spec.commandLine(),
                    (exact ? "--exact" : "--prove")
                            + " and --varies found, expected one of them: what varies is not exact");
        }
        Baselines baselines = new Baselines(console.directory().resolve("baselines"));
        ReportWriter writer = reporting.writer(console, baselines);
        Judge judge = reporting.judge(baselines, List.of(plan.name()));
        BaselineConditions conditions = BaselineConditions.of(spec, baselines);
        Report report = measured(request(conditions.in(plan, jvmOptions.clock()), judge));
        writer.write(report);
        return report;
    }

    private Report measured(Request request) throws LaunchException, InterruptedException {
        Engine engine = jvmOptions.engine(
                console,
                ProgramOptions.TIME_LIMIT,
                Optional.empty(),
                request.judge().condition(Fingerprint.MODE),
                cleanup);
        try (ConsoleProgress progress = jvmOptions.progress(console)) {
            return engine.report(request, progress);
        }
    }

    private Request request(ScenarioPlan plan, Judge judge) {
        Expectation expectation = exact || reporting.prove() ? Expectation.EXACT : Expectation.OPEN;
        Scenario scenario = Scenario.of(plan.name(), varies ? Expectation.VARIES : expectation);
        return new Request(
                List.of(new PlannedScenario(scenario, plan, List.of())),
                reporting.series(program.at(), judge),
                1,
                Owners.standard(),
                judge,
                reporting.ratchet());
    }
}
