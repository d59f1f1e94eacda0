package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.CallTreeFile;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.baseline.StoredTree;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Owners;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.output.FlameOutput;
import dev.postage.report.output.FlameOutput.Named;
import dev.postage.report.render.flame.LargestGrowth;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows by call path what messages cost. */
@Command(
        name = "flame",
        description =
                "Draws a flame graph of what messages cost. Every call is counted, none is sampled; the start is not in"
                        + " it.",
        customSynopsis = {
            "postage flame [OPTIONS] SCENARIO [N]",
            "       postage flame [OPTIONS] [N] -- PROGRAM",
            "       postage flame --diff BEFORE.tree AFTER.tree [OPTIONS]"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage flame -- -cp app.jar com.example.Import {n}",
            "  postage flame --inside 'com.example.Import#row' -- -jar app.jar --rows={n}",
            "  postage flame raw -o raw.html",
            "  postage flame framework 1000 --metric bytes -o framework.collapsed",
            "  postage flame raw --save-baseline main -o raw.html",
            "  postage flame raw --baseline main -o grown.html"
        })
final class FlameCommand implements Callable<Integer> {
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
                "N: how many messages the cost is taken over, at least 2. Default: that of the configuration, else 1000."
            })
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = {
                "The file to write. Its ending is the format:",
                ".html, .svg, .speedscope.json, .collapsed or .tree",
                "Default: flame.html"
            })
    private Path output = Path.of("flame.html");

    @Mixin
    private TreeOptions treeOptions = new TreeOptions();

    @Option(
            names = "--side-by-side",
            description = "Make both runs at once. Not for programs with a fixed port, file or database.")
    private boolean sideBySide;

    @Option(names = "--owner", description = "Colour methods by who pays for them.")
    private boolean byOwner;

    @Option(
            names = "--diff",
            arity = "2",
            paramLabel = "FILE",
            description = "Measure nothing, and show what has changed from one .tree file to another.")
    private List<Path> compared = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "Show what has changed since this baseline was saved.")
    private Optional<String> baseline = Optional.empty();

    @Option(
            names = "--save-baseline",
            paramLabel = "NAME",
            description = "Save the call paths as this baseline, a text file of their own under baselines/.")
    private Optional<String> savedBaseline = Optional.empty();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    FlameCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        FlameOutput file = FlameOutput.of(console.directory().resolve(output));
        if (compared.isEmpty()) {
            measure(file);
        } else {
            compare(file);
        }
        console.err().println("Wrote " + output);
        return ExitCode.WITHIN_LIMITS.code();
    }

    private void compare(FlameOutput file) throws IOException {
        if (!words.isEmpty()) {
            throw wrong("'" + words.get(0) + "' and --diff found, expected one of them: --diff measures nothing");
        }
        StoredTree first = CallTreeFile.stored(console.directory().resolve(compared.get(0)));
        StoredTree second = CallTreeFile.stored(console.directory().resolve(compared.get(1)));
        RecordedTree before = first.recorded();
        RecordedTree after = second.recorded();
        requireComparable(first, after);
        second.requireNoPartOf(before);
        tellDoubts(Stream.of(first, second));
        Optional<Owners> owners = byOwner ? Optional.of(Owners.standard()) : Optional.empty();
        Named earlier = new Named(compared.get(0).toString(), before);
        file.write(after, treeOptions.metric(), Optional.of(earlier), owners, List.of());
        tellGrowth(before, after, Owners.standard());
    }

    private void measure(FlameOutput file)
            throws ConfigurationException, LaunchException, IOException, InterruptedException {
        GraphSubject subject = new SubjectResolver(spec.commandLine(), program, source).of(words, console);
        String name = subject.plan().name();
        long number = treeOptions.messages(
                new Choice(spec.commandLine()), subject.wanted().orElse(subject.usual()));
        Optional<StoredTree> stored = baseline.isPresent()
                ? Optional.of(earlier(subject.baselines(), baseline.get(), name))
                : Optional.empty();
        if (savedBaseline.isPresent()) {
            requireName(savedBaseline.get());
            OutputFile.requireWithFolder(subject.baselines().treeFile(savedBaseline.get(), name));
        }
        Engine engine = jvmOptions.engine(console, subject.timeLimit(), subject.broker(), Optional.empty(), cleanup);
        ConsoleProgress progress = jvmOptions.progress(console);
        ScenarioPlan plan = jvmOptions.clock().map(subject.plan()::timed).orElse(subject.plan());
        RecordedTree tree = tree(engine, plan, number, progress);
        if (stored.isPresent()) {
            requireComparable(stored.get(), tree);
        }
        tellDoubts(stored.stream());
        Optional<Named> earlier =
                stored.map(saved -> new Named("baseline " + baseline.orElseThrow(), saved.recorded()));
        Optional<Owners> owners = byOwner ? Optional.of(subject.owners()) : Optional.empty();
        List<String> notes = progress.notes();
        notes.forEach(note -> console.err().println("postage: " + note));
        file.write(tree, treeOptions.metric(), earlier, owners, notes);
        earlier.ifPresent(before -> tellGrowth(before.tree(), tree, subject.owners()));
        if (savedBaseline.isPresent()) {
            save(tree, subject.baselines().treeFile(savedBaseline.get(), name));
        }
    }

    private void tellDoubts(Stream<StoredTree> files) {
        files.flatMap(stored -> stored.doubt().stream())
                .distinct()
                .forEach(doubt -> console.err().println("postage: " + doubt));
    }

    private void tellGrowth(RecordedTree before, RecordedTree after, Owners owners) {
        new LargestGrowth(treeOptions.metric(), owners)
                .between(before.tree(), after.tree(), after.messages())
                .ifPresent(console.err()::println);
    }

    private void save(RecordedTree tree, Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        OutputFile.write(file, out -> CallTreeFile.write(tree, out));
        console.err()
                .println("Saved baseline '" + savedBaseline.orElseThrow() + "' in "
                        + console.directory().relativize(file.toAbsolutePath()));
    }

    private RecordedTree tree(Engine engine, ScenarioPlan plan, long number, ConsoleProgress progress)
            throws LaunchException, InterruptedException {
        try (progress) {
            return sideBySide
                    ? engine.treeSideBySide(plan, number, treeOptions.shape(), progress)
                    : engine.tree(plan, number, treeOptions.shape(), progress);
        }
    }

    private StoredTree earlier(Baselines baselines, String name, String chosen) throws IOException {
        requireName(name);
        return baselines
                .storedTree(name, chosen)
                .orElseThrow(() -> new IOException("no call paths of '" + chosen + "' found for the baseline '" + name
                        + "' in " + baselines.treeFile(name, chosen) + ": save them with --save-baseline " + name
                        + " on the earlier code"));
    }

    private void requireName(String name) {
        if (!Baselines.isName(name)) {
            throw wrong("baseline name '" + name
                    + "' found, expected a letter or digit, then letters, digits, dots, dashes and underscores");
        }
    }

    private static void requireComparable(StoredTree stored, RecordedTree after) throws IOException {
        RecordedTree before = stored.recorded();
        if (before.messages() != after.messages() || !before.unit().equals(after.unit())) {
            throw new IOException("call paths of " + before.messages() + " messages in " + before.unit() + " and of "
                    + after.messages() + " in " + after.unit()
                    + " found, expected the same: measure both with the same N and the same JIT flags");
        }
        stored.requireNoPartOf(after);
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(spec.commandLine(), sentence);
    }
}
