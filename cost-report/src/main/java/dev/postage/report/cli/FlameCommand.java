package dev.postage.report.cli;

import dev.postage.report.cli.options.ConfigOptions;
import dev.postage.report.cli.options.DefaultPage;
import dev.postage.report.cli.options.JvmOptions;
import dev.postage.report.cli.options.LoadOptions;
import dev.postage.report.cli.options.PositionalArguments;
import dev.postage.report.cli.options.ProgramOptions;
import dev.postage.report.cli.options.TreeOptions;
import dev.postage.report.compare.ProjectRun;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.profile.CallTreeGraph;
import dev.postage.report.profile.CallTreeRun;
import dev.postage.report.profile.FlameOutput;
import dev.postage.report.profile.GraphSubject;
import dev.postage.report.profile.SavedGraph;
import dev.postage.report.profile.SuiteFlame;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage flame}: draws the exact cost of messages by call path. */
@Command(
        name = "flame",
        description = "Draws a flame graph of the cost per message. Every call is counted rather than sampled, and"
                + " start-up is left out.",
        customSynopsis = {
            "postage flame [--tests -- BUILD_ARGUMENTS]",
            "       postage flame [OPTIONS] SCENARIO [N]",
            "       postage flame [OPTIONS] [N] -- PROGRAM",
            "       postage flame [OPTIONS] FILE",
            "       postage flame [OPTIONS] --diff BEFORE AFTER"
        },
        sortOptions = false,
        footer = {
            "  postage flame",
            "  postage flame -- -cp app.jar com.example.Import {n}",
            "  postage flame --inside 'com.example.Import#row' -- -jar app.jar --rows={n}",
            "  postage flame raw -o raw.html",
            "  postage flame framework 1000 --metric bytes -o framework.collapsed",
            "  postage flame raw --save-baseline main -o raw.html",
            "  postage flame raw --baseline main -o grown.html"
        })
final class FlameCommand extends LaunchingCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "WORD",
            description = {
                "A scenario in postage.yaml or, after '--', the arguments that you would pass to 'java', with {n}"
                        + " for the number of messages.",
                "N: the number of messages to measure, at least 2. Default: as configured, otherwise 1000."
            })
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = {
                "The output file. Its extension selects the format:",
                ".html, .svg, .speedscope.json, .collapsed or .tree",
                "Default: flame.html"
            })
    private Path output = Path.of("flame.html");

    @Option(names = "--tests", description = ProjectRun.HELP)
    private boolean tests;

    @Mixin
    private TreeOptions treeOptions = new TreeOptions();

    @Option(
            names = "--side-by-side",
            description = "Start both runs in parallel. Not suitable for programs with a fixed port, file or database.")
    private boolean sideBySide;

    @Option(
            names = "--whole-cost",
            description =
                    "With sizes: draw the whole cost at the largest size, not just the part that grows faster than linearly.")
    private boolean wholeCost;

    @Option(names = "--only", paramLabel = "KIND", description = "Draw only the messages of this kind.")
    private Optional<String> kind = Optional.empty();

    @Option(names = "--owner", description = "Colour methods by owner, such as application, framework or JDK.")
    private boolean byOwner;

    @Option(
            names = "--diff",
            arity = "2",
            paramLabel = "FILE",
            description = "Compare two .tree files, .jfr recordings or files of collapsed stacks."
                    + " To draw one, name it in place of a scenario.")
    private List<Path> compared = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "Show what has changed since this baseline was saved.")
    private Optional<String> baseline = Optional.empty();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description = "Save the call paths as this baseline, in a separate text file in baselines/.")
    private Optional<String> savedBaseline = Optional.empty();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    @SuppressWarnings("UnusedVariable") // ProgramOptions finds it through picocli
    private LoadOptions load = new LoadOptions();

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    FlameCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        FlameOutput file =
                FlameOutput.of(DefaultPage.require(spec, console.directory().resolve(output)));
        CallTreeGraph graph = new CallTreeGraph(console, file, treeOptions.metric(), byOwner);
        Optional<String> forProgram = optionBesides(Set.of("--tests", "--output", "--metric"));
        if (tests && forProgram.isPresent()) {
            throw new UsageException(forProgram.get() + " applies to a program, and --tests measures none");
        } else if (tests || (words.isEmpty() && forProgram.isEmpty() && ProjectRun.isDefault(console))) {
            new ProjectRun(
                            console,
                            cleanup,
                            PositionalArguments.of(spec.commandLine(), words).forBuild(),
                            List.of())
                    .draw(new SuiteFlame(console.directory().resolve(output), treeOptions.metric()));
        } else if (compared.isEmpty() && namesFile()) {
            new SavedGraph(graph).draw(List.of(Path.of(words.getFirst())));
        } else if (compared.isEmpty()) {
            PositionalArguments arguments = PositionalArguments.of(spec.commandLine(), words);
            Optional<Long> messages = arguments.messages();
            GraphSubject subject = source.subject(arguments, program, console);
            new CallTreeRun(
                            jvmOptions.session(console, cleanup),
                            subject,
                            treeOptions.shape(),
                            sideBySide,
                            wholeCost,
                            kind)
                    .draw(graph, messages, baseline, savedBaseline);
        } else if (words.isEmpty()) {
            new SavedGraph(graph).draw(compared);
        } else {
            throw new UsageException(
                    "'" + words.getFirst() + "' cannot be combined with --diff, which measures nothing");
        }
        console.err().println("Wrote " + output);
        return ExitCode.WITHIN_LIMITS.code();
    }

    /**
     * Whether the only argument names a file. A scenario may share its name with a script, but hardly with a file that
     * has an extension.
     */
    private boolean namesFile() {
        List<String> names = PositionalArguments.of(spec.commandLine(), words).names();
        return words.size() == 1
                && names.size() == 1
                && names.getFirst().contains(".")
                && Files.isRegularFile(console.directory().resolve(names.getFirst()));
    }
}
