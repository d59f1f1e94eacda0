package dev.postage.report.cli;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.console.Invocation;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.output.FlameOutput;
import dev.postage.report.releases.WorkingCopy;
import dev.postage.report.render.markdown.MarkdownReport;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.upgrade.Bisection;
import dev.postage.report.upgrade.CommitComparison;
import dev.postage.report.upgrade.ReleaseComparison;
import dev.postage.report.upgrade.ReleaseMeasurements;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Tells what another release of a library makes of a message's cost, or a change of a project's dependencies. */
@Command(
        name = "upgrade",
        description = {
            "Measures a program with two releases of a library, each with all that it brings, and shows what a message costs"
                    + " more or less, and why. Maven finds the releases, as in your builds.",
            "With two dots between the releases it finds the one that changed most. With --base it builds and measures a"
                    + " Maven or Gradle project at another commit and as it stands.",
            "Add :CLASSIFIER to the library to choose another of its jars. Write a release as GROUP:ARTIFACT:VERSION if"
                    + " the library had another name then."
        },
        customSynopsis = {
            "postage upgrade [OPTIONS] GROUP:ARTIFACT OLD NEW -- -cp CLASSES MAIN {n}",
            "       postage upgrade [--bisect METRIC] [OPTIONS] GROUP:ARTIFACT FIRST..LAST -- ...",
            "       postage upgrade --history [OPTIONS] GROUP:ARTIFACT [RELEASE,...] -- ...",
            "       postage upgrade --base COMMIT [OPTIONS]"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes are those of a comparison with a baseline, see 'postage count --help'.%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage upgrade org.yaml:snakeyaml 2.1 2.3 -- -cp classes Main {n}",
            "  postage upgrade org.yaml:snakeyaml 1.33..2.3 -- -cp classes Main {n}",
            "  postage upgrade --history org.yaml:snakeyaml -- -cp classes Main {n}",
            "  postage upgrade --base origin/main --markdown comment.md"
        })
final class UpgradeCommand implements Callable<Integer> {
    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "WORD",
            description = "The library, its releases, and behind '--' the program.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--bisect",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description = "Find the release between two that changed this most: instructions, objects, bytes or"
                    + " calls(package.Class#method). Default: what has changed most.")
    private Optional<MetricId> bisected = Optional.empty();

    @Option(
            names = "--base",
            paramLabel = "COMMIT",
            description =
                    "Compare the Maven or Gradle project in this folder with this commit of it: the scenarios of its"
                            + " postage.yaml and its tests with @MessageCost.")
    private Optional<String> base = Optional.empty();

    @Option(
            names = "--history",
            description =
                    "Show what a message cost with each of several releases: those named, separated by commas, or the"
                            + " newest of the last ten minor ones.")
    private boolean history;

    @Option(
            names = "--limit",
            paramLabel = "GLOB:METRIC<=VALUE",
            description = "A limit, as 'postage count' has it; growth is that from the old release. Default: 5 %% more"
                    + " instructions and no more objects.")
    private List<String> limits = new ArrayList<>();

    @Option(names = "--flame", paramLabel = "FILE", description = "Write a flame graph of what has changed.")
    private Optional<Path> flame = Optional.empty();

    @Mixin
    private UpgradeOutputOptions output = new UpgradeOutputOptions();

    @Mixin
    private LibraryOptions library = new LibraryOptions();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    UpgradeCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        output.require(console);
        requireFitting();
        if (history) {
            return new UpgradeHistory(library, output, console, cleanup, spec.commandLine())
                    .shown(PositionalArguments.of(spec.commandLine(), words), program, jvmOptions);
        }
        return base.isPresent() ? report(ofProject(base.get()), Optional.empty()) : compareReleases();
    }

    /** @param flameCommand draws what has changed; suggested if a limit is broken */
    private int report(ReportDocument document, Optional<Invocation> flameCommand) throws IOException {
        String table = TerminalReport.render(document, console.coloured(console.out()));
        console.summary().printAllButLastLine(console.out(), table);
        if (document.outcome() == ExitCode.LIMIT_BREACHED) {
            flameCommand.ifPresent(
                    command -> console.out().println("\nDraw a flame graph of the change with: " + command));
        }
        output.write(document, MarkdownReport.render(document), console);
        return document.exitCode();
    }

    /** An option that would be ignored is refused. */
    private void requireFitting() {
        List<String> given = spec.commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName)
                .toList();
        refuse(given, "--history", List.of("--base", "--bisect", "--flame", "--limit"));
        refuse(given, "--base", List.of("--bisect", "--flame", "--with", "--sources", "--prepare"));
        if (given.contains("--chart") && !history) {
            throw wrong("--chart found without --history, expected both: it draws one release beside the other");
        }
    }

    private void refuse(List<String> given, String option, List<String> others) {
        if (given.contains(option)) {
            others.stream().filter(given::contains).findFirst().ifPresent(other -> {
                throw wrong(other + " found beside " + option + ", expected one of them");
            });
        }
    }

    private int compareReleases() throws LaunchException, IOException, InterruptedException {
        PositionalArguments typed = PositionalArguments.of(spec.commandLine(), words);
        List<String> names = typed.names();
        boolean range = names.size() == 2 && names.get(1).contains(RangeSearch.DOTS);
        if (typed.program().isEmpty() || (bisected.isPresent() && !range) || (!range && names.size() != 3)) {
            throw wrong(names.size() + " words found before '--', expected "
                    + (bisected.isPresent() ? "GROUP:ARTIFACT FIRST..LAST" : "GROUP:ARTIFACT OLD NEW")
                    + " and a program behind it, as in: "
                    + spec.usageMessage().footer()[bisected.isPresent() ? 1 : 0].strip());
        }
        ScenarioPlan asked = program.plan(typed.program().get(), console);
        ScenarioPlan plan = jvmOptions.clock().map(asked::timed).orElse(asked);
        List<ScopedLimit> parsed = limits(Optional.of(plan.name()));
        if (flame.isPresent()) {
            FlameOutput.of(console.directory().resolve(flame.get()));
            program.middle();
        }
        List<String> ends = range ? ends(names.get(1)) : names.subList(1, 3);
        ScenarioPlan counting = plan.withMetrics(
                        MetricId.requested(bisected.stream().toList()))
                .withMetrics(Limit.requestedMetrics(
                        parsed.stream().map(ScopedLimit::limit).toList()));
        ReleaseMeasurements releases = library.releases(names.get(0), ends, counting, meter(), console, cleanup);
        Bisection.Found pair = new Bisection.Found(ends.get(0), ends.get(1), Metric.INSTRUCTIONS);
        Invocation command = invocation();
        if (range) {
            RangeSearch search = new RangeSearch(ends.get(0), ends.get(1), command, console);
            pair = search.search(releases, bisected);
            command = search.comparing(pair.before(), pair.after());
            console.err().println((pair.after().contains(":") ? "" : names.get(0) + " ") + pair.after() + " did it.");
        }
        ReleaseComparison comparison = ReleaseComparison.of(releases, pair.before(), pair.after(), parsed);
        if (flame.isEmpty()) {
            return report(comparison.document(), Optional.of(withFlame(command)));
        }
        new UpgradeFlame(releases, jvmOptions, console, cleanup, spec.commandLine())
                .draw(comparison, flame.get(), pair.metric(), program.middle());
        return report(comparison.document(), Optional.empty());
    }

    private List<String> ends(String range) {
        int dots = range.indexOf(RangeSearch.DOTS);
        int last = dots + RangeSearch.DOTS.length();
        if (dots == 0 || last == range.length()) {
            throw wrong("'" + range + "' lacks a release: write one on each side of the dots, such as 1.5.1..1.9.0");
        }
        return List.of(range.substring(0, dots), range.substring(last));
    }

    /** A flame graph needs runs of N and 2N messages. */
    private Invocation withFlame(Invocation command) {
        List<Long> at = program.at();
        long smaller = Math.max(2, at.get(at.size() - 2));
        boolean doubles = at.get(at.size() - 1) == 2 * at.get(at.size() - 2);
        return (doubles ? command : command.with("--at", "1," + smaller + "," + 2 * smaller))
                .with("--flame", "upgrade-flame.html");
    }

    private Invocation invocation() {
        CommandLine line = spec.root().commandLine();
        return Invocation.of(
                console.environment(), Main.class, line.getParseResult().expandedArgs());
    }

    private ReportDocument ofProject(String commit)
            throws ConfigurationException, LaunchException, IOException, InterruptedException {
        if (!words.isEmpty() || flame.isPresent() || bisected.isPresent()) {
            throw wrong(
                    "--base found beside a library, a program, --flame or --bisect, expected it alone: the project's"
                            + " postage.yaml says what is measured");
        }
        program.requireNone();
        List<ScopedLimit> parsed = limits(Optional.empty());
        console.err().println("Building and measuring the project at " + commit + " and as it stands");
        Path folder = TempFolder.make(cleanup).toRealPath();
        return new CommitComparison(new WorkingCopy(console.directory(), folder, cleanup), folder, cleanup)
                .since(
                        commit,
                        meter(),
                        parsed,
                        invocation().running("init", "--help").toString());
    }

    private UpgradeMeter meter() {
        return new UpgradeMeter(
                spec.commandLine(), jvmOptions, new RunSeries(program.at(), false, 1), console, cleanup);
    }

    private List<ScopedLimit> limits(Optional<String> scenario) {
        List<ScopedLimit> parsed = new ArrayList<>();
        for (String text : limits) {
            try {
                ScopedLimit limit = ScopedLimit.parse(text);
                if (scenario.isPresent() && limit.fitsNone(List.of(scenario.get()))) {
                    throw wrong(
                            "--limit " + text + " fits no scenario, expected a pattern for " + scenario.orElseThrow());
                }
                parsed.add(limit);
            } catch (LimitException e) {
                throw wrong(e.getMessage());
            }
        }
        return parsed;
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
