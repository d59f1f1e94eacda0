package dev.postage.report.cli;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.ExactCost;
import dev.postage.report.profile.Profiler;
import dev.postage.report.profile.SampledProfile;
import dev.postage.report.profile.Sampler;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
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
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows by call path where a scenario spends time or allocates when nothing counts it. */
@Command(
        name = "profile",
        description =
                "Draws a flame graph of samples, which show time instead of counts: the program runs as its users run it. Samples"
                        + " are taken by async-profiler, or by the JDK's Flight Recorder where that does not run.",
        customSynopsis = {"postage profile [OPTIONS] SCENARIO [N]", "       postage profile [OPTIONS] [N] -- PROGRAM"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage profile -- -cp app.jar com.example.Import {n}",
            "  postage profile framework -o cpu.html",
            "  postage profile framework --event alloc --seconds 5 -o alloc.html",
            "  postage profile framework-threads --event lock -o lock.collapsed"
        })
final class ProfileCommand implements Callable<Integer> {
    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "WORD",
            description = {
                "A scenario of postage.yaml, or behind '--' a program as you type it after 'java', with {n} for the number"
                        + " of messages.",
                "N: messages of the JVM that is sampled, at least 2. Default: as many as the time takes."
            })
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = {
                "The file to write. Its ending is the format:",
                ".html, .svg, .speedscope.json, .collapsed or .jfr",
                "Default: profile.html"
            })
    private Path output = Path.of("profile.html");

    @Mixin
    private SamplingOptions sampling = new SamplingOptions();

    @Option(
            names = "--sampled-only",
            description = "Do not count what messages allocate in bytecode, which tells what the JIT removed.")
    private boolean sampledOnly;

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    ProfileCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        ProfileOutput file = ProfileOutput.of(console.directory().resolve(output), spec.commandLine());
        Duration time = sampling.time();
        GraphSubject subject = new SubjectResolver(spec.commandLine(), program, source).of(words, console);
        Optional<Long> messages = subject.wanted();
        messages.ifPresent(new Choice(spec.commandLine())::deliveries);
        Engine engine = jvmOptions.engine(console, subject.timeLimit(), subject.broker(), Optional.empty(), cleanup);
        // samples know nothing of deliveries, and are held against the same threads
        ScenarioPlan counted = subject.plan().threads().isByDeliveries()
                ? subject.plan().counting(ThreadFilter.standard())
                : subject.plan();
        ScenarioPlan plan = jvmOptions.clock().map(counted::timed).orElse(counted);
        Profiler profiling = profiling(engine.uncounted(plan, time.multipliedBy(3)), plan);
        SampledProfile profile = messages.isPresent() ? profiling.of(messages.get()) : profiling.lasting(time);
        Optional<ExactCost> exact = sampledOnly ? Optional.empty() : Optional.of(exact(engine, plan, subject.usual()));
        ProfileReport report = ProfileReport.of(plan.name(), profile, subject.owners(), exact);
        file.write(report);
        new ProfileNotes(report).sentences().forEach(console.out()::println);
        console.err().println("Wrote " + output);
        return ExitCode.WITHIN_LIMITS.code();
    }

    private Profiler profiling(PlainRunner runner, ScenarioPlan plan) throws LaunchException, InterruptedException {
        Sampler sampler =
                sampling.sampler().isPresent() ? sampling.sampler().get() : Sampler.choose(sampling.event(), runner);
        return new Profiler(runner, plan, sampling.event(), sampler, number -> {
            if (console.showsProgress()) {
                console.err().println("sampling " + plan.name() + " with n = " + number);
            }
        });
    }

    private ExactCost exact(Engine engine, ScenarioPlan plan, long number)
            throws LaunchException, InterruptedException {
        try (ConsoleProgress progress = jvmOptions.progress(console)) {
            return engine.exactCost(plan, number, progress);
        }
    }
}
