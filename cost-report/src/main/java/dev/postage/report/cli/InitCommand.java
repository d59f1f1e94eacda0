package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.files.OutputFile;
import dev.postage.report.jvm.JavaArguments;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

/** Writes the first configuration of a program. */
@Command(
        name = "init",
        description =
                "Measures a program and writes postage.yaml for it, with limits that hold today and break when a message"
                        + " makes one object more.",
        customSynopsis = "postage init [OPTIONS] -- PROGRAM",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage init -- -cp target/classes com.example.Import {n}",
            "  postage init --delivery 'com.example.Import#row' -- -jar app.jar --rows={n}"
        })
final class InitCommand implements Callable<Integer> {
    private static final String FILE = "postage.yaml";

    /** Where one run took longer, the usual limit of a minute may be too short on a busier machine. */
    private static final Duration SLOW = Duration.ofSeconds(15);

    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Option(names = "--force", description = "Replace a postage.yaml that is there.")
    private boolean force;

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description =
                    "What you type after 'java', with {n} for the number of messages: -cp PATH MAIN, or -jar FILE, and arguments.")
    private List<String> words = new ArrayList<>();

    InitCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = program.plan(words, console);
        long messages = program.middle();
        JavaArguments java = new JavaArguments(words);
        if (java.jar().isEmpty()
                && (java.mainClass().isEmpty() || java.classPath().isEmpty())) {
            throw wrong("no class path and main class found, nor a jar, expected -cp PATH MAIN or -jar FILE: a"
                    + " configuration has no other programs");
        }
        Path file = console.directory().resolve(FILE);
        if (Files.exists(file) && !force) {
            throw wrong(FILE + " found, expected none: add a scenario to it by hand, or replace it with --force");
        }
        OutputFile.require(file);
        long begin = System.nanoTime();
        Report report = measured(plan, messages);
        Duration each = Duration.ofNanos((System.nanoTime() - begin) / 4);
        console.summary()
                .printAllButLastLine(
                        console.out(),
                        TerminalReport.render(ReportDocument.of(report), console.coloured(console.out())));
        if (!(report.results().get(0) instanceof Judged judged) || !(judged.verdict() instanceof Verdict.Pass)) {
            console.err()
                    .println("postage: " + FILE + " is not written, because these numbers are no ground for limits:"
                            + " see above");
            return report.exitCode().code();
        }
        StarterConfiguration starter = new StarterConfiguration(plan, messages, jvmOptions.clock(), judged.cost());
        OutputFile.write(file, starter.text(each.compareTo(SLOW) > 0));
        console.err().println("Wrote " + FILE + ": 'postage bench-code' holds the program to it.");
        return ExitCode.WITHIN_LIMITS.code();
    }

    private Report measured(ScenarioPlan plan, long messages) throws LaunchException, InterruptedException {
        Request request = new Request(
                List.of(new PlannedScenario(
                        Scenario.of(plan.name(), Expectation.OPEN),
                        jvmOptions.clock().map(plan::timed).orElse(plan),
                        List.of())),
                new RunSeries(List.of(1L, messages, 2 * messages), false, 1),
                1,
                Owners.standard(),
                new Judge(Optional.empty(), List.of()),
                false);
        Engine engine =
                jvmOptions.engine(console, ProgramOptions.TIME_LIMIT, Optional.empty(), Optional.empty(), cleanup);
        try (ConsoleProgress progress = jvmOptions.progress(console)) {
            return engine.report(request, progress);
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
