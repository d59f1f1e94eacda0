package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.check.EditLoop;
import dev.postage.report.check.Job;
import dev.postage.report.check.WatchedJob;
import dev.postage.report.check.WrittenReport;
import dev.postage.report.cli.options.HotOption;
import dev.postage.report.cli.options.JvmOptions;
import dev.postage.report.cli.options.LoadOptions;
import dev.postage.report.cli.options.PositionalArguments;
import dev.postage.report.cli.options.ProgramOptions;
import dev.postage.report.cli.options.ReportOptions;
import dev.postage.report.cli.options.WatchOption;
import dev.postage.report.compare.ProjectRun;
import dev.postage.report.compare.builds.Build;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Expectation;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.result.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage count}: measures a program that is given on the command line. */
@Command(
        name = "count",
        description = {
            "Finds the most expensive lines of a project, from its tests.",
            "Given a program, it measures the cost per message, per request of a service, or per"
                    + " operation of JMH benchmarks."
        },
        customSynopsis = {"postage count [--tests -- BUILD_ARGUMENTS]", "       postage count [OPTIONS] -- PROGRAM"},
        footer = {
            "  postage count",
            "  postage count -- -cp target/classes com.example.Import {n}",
            "  postage count --baseline main -- -jar benchmarks.jar",
            "  postage count --load './load.sh {port} {n}' -- -jar app.jar --port={port}",
            "  postage count --delivery 'com.example.Import#row' -- -jar app.jar --rows={n}",
            "  postage count --limit '*:objects<=12' -- -cp app.jar com.example.Import {n}",
            "  postage count --sizes 10,20,40,80 -- -jar app.jar --rows={n} --width={size}"
        })
final class CountCommand extends LaunchingCommand {

    /** The options that apply to the tests of a project. */
    private static final Set<String> FOR_TESTS =
            Set.of("--tests", "--include", "--json", "--markdown", "--verbose", "--lines", "--no-advice", "--hot");

    @Option(names = "--tests", description = ProjectRun.HELP)
    private boolean tests;

    @Option(
            names = "--include",
            paramLabel = "PATH_OR_GLOB",
            description = "With the tests of a project: a file that Git ignores, but the build needs; can be repeated.")
    private List<String> included = new ArrayList<>();

    @Mixin
    private HotOption hot = new HotOption();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    @SuppressWarnings("UnusedVariable") // ProgramOptions finds it through picocli
    private LoadOptions load = new LoadOptions();

    @Option(
            names = "--exact",
            description =
                    "Fail with exit code 4 unless the counts are identical in all JVMs, regardless of the limits.")
    private boolean exact;

    @Option(
            names = "--varies",
            description = "Accept counts that vary from run to run. Your own limits still apply. With a baseline,"
                    + " Postage measures three times, and the default limits allow for the variation.")
    private boolean varies;

    @Mixin
    private WatchOption watch = new WatchOption();

    @Mixin
    private ReportOptions reporting = new ReportOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description = "The arguments that you would pass to 'java' (-cp PATH MAIN ... or -jar FILE ...), with {n}"
                    + " for the number of messages.")
    private List<String> words = new ArrayList<>();

    CountCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        return watch.isSet()
                ? new EditLoop(new WatchedJob(job(), this::job, Optional.empty())).run()
                : written().exitCode();
    }

    /** Measures, and writes the result wherever it was asked for. */
    Result written() throws LaunchException, IOException, InterruptedException {
        Optional<String> forProgram = optionBesides(FOR_TESTS);
        if (!tests && (!words.isEmpty() || forProgram.isPresent() || !Build.isIn(console.directory()))) {
            if (!included.isEmpty() || !hot.names().isEmpty()) {
                throw new UsageException((included.isEmpty() ? "--hot" : "--include")
                        + " only applies to the tests of a project. Add --tests, or leave it out");
            }
            return measured().document();
        }
        if (forProgram.isPresent()) {
            throw new UsageException(forProgram.get() + " applies to a program, and --tests measures none."
                    + " To keep tests from getting more expensive, use 'postage compare'");
        }
        return new ProjectRun(
                        console,
                        cleanup,
                        PositionalArguments.of(spec.commandLine(), words).forBuild(),
                        included)
                .lines(reporting.writer(console), reporting.noAdvice(), hot.names());
    }

    /** Measures the program, and writes the result. */
    WrittenReport measured() throws LaunchException, IOException, InterruptedException {
        return job().measure();
    }

    private Job job() throws LaunchException, IOException {
        ScenarioPlan plan = program.plan(words, console);
        if (varies && (exact || reporting.prove())) {
            throw new UsageException((exact ? "--exact" : "--prove")
                    + " cannot be combined with --varies, because numbers that vary are not exact");
        }
        if (!exact && !reporting.prove()) {
            reporting.showLinesUnlessChecking();
        }
        Baselines baselines = new Baselines(console.directory().resolve("baselines"));
        if (BenchmarkSuite.isStartedBy(plan.program())) {
            List<ScenarioPlan> cases = Benchmarks.cases(plan, console::note);
            return reporting
                    .gate(jvmOptions.session(console, cleanup), baselines, cases)
                    .job(
                            Benchmarks.selection(cases, expectation()),
                            program.givenMiddle(),
                            Optional.empty(),
                            Optional.empty());
        }
        return reporting
                .gate(jvmOptions.session(console, cleanup), baselines, List.of(plan))
                .job(plan, expectation(), program.messages());
    }

    private Expectation expectation() {
        if (varies) {
            return Expectation.VARIES;
        }
        return exact ? Expectation.EXACT : Expectation.OPEN;
    }
}
