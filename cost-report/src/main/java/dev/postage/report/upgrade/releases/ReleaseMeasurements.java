package dev.postage.report.upgrade.releases;

import dev.postage.report.compare.sides.Side;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.console.Console;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Secrets;
import dev.postage.report.result.Differences;
import dev.postage.report.result.JarChanges;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.upgrade.libraries.Dependency;
import dev.postage.report.upgrade.libraries.Repositories;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures one program with releases of a library, and remembers the results. Not thread-safe. */
public final class ReleaseMeasurements {
    private final ClientProgram program;
    private final Repositories repositories;
    private final SideMeter meter;
    private final Path folder;
    private final Cleanup cleanup;
    private final Map<String, List<Jar>> resolved = new HashMap<>();
    private final Map<String, MeasuredRelease> measured = new HashMap<>();

    /** @param folder for the compiled classes */
    public ReleaseMeasurements(
            ClientProgram program, Repositories repositories, SideMeter meter, Path folder, Cleanup cleanup) {
        this.program = program;
        this.repositories = repositories;
        this.meter = meter;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    Library library() {
        return program.library();
    }

    ClientProgram program() {
        return program;
    }

    /** The version in the name of a release, see {@link Dependency#release}. */
    public String version(String release) {
        return Dependency.release(library(), release).version();
    }

    /**
     * Releases from one to another, see {@link Repositories#between}.
     *
     * @throws LaunchException if one of the two does not exist
     */
    public List<String> between(String first, String last) throws LaunchException, InterruptedException {
        List<String> between = repositories.between(first, last);
        check(first, last);
        return between;
    }

    /**
     * Fetches two releases and compiles the program against them, so that a mistake shows before either is measured.
     *
     * @throws LaunchException if one does not exist, or the program does not compile against it
     */
    void check(String first, String last) throws LaunchException, InterruptedException {
        jars(first);
        jars(last);
        // the later one is measured first, and so compiled at once
        if (!program.sources().isEmpty()) {
            plan(first);
        }
    }

    /** The newest of each of the last minor releases, see {@link Repositories#minors}. */
    public List<String> minors(int most) throws LaunchException, InterruptedException {
        return repositories.minors(most);
    }

    /** Resolves the jars of a release and its dependencies, see {@link Repositories#jars}. */
    public List<Jar> jars(String version) throws LaunchException, InterruptedException {
        if (!resolved.containsKey(version)) {
            meter.session().step("fetching " + named(version));
            resolved.put(version, repositories.jars(version));
        }
        return resolved.get(version);
    }

    /** Measures two releases, with the number of messages that suits both. */
    void measureBoth(String first, String last) throws LaunchException, InterruptedException {
        do {
            try {
                // it is the more likely one to lower the number, which would waste the long runs of the other
                release(last);
            } catch (LaunchException e) {
                // a program that fails with both is not broken by the later release
                release(first);
                throw e;
            }
            release(first);
        } while (!isCurrent(measured.get(last)));
    }

    /** Whether a release was measured with the current number of messages, which an expensive release may have lowered since. */
    boolean isCurrent(MeasuredRelease release) {
        List<Long> deliveries = meter.messages().deliveries();
        return release.cost().runs().upper().n() == deliveries.getLast();
    }

    /**
     * What a message costs with a release.
     *
     * @throws LaunchException if it cannot be downloaded, or the program cannot be measured with it
     */
    public MeasuredRelease release(String version) throws LaunchException, InterruptedException {
        if (!measured.containsKey(version) || !isCurrent(measured.get(version))) {
            measured.put(version, measure(version));
        }
        return measured.get(version);
    }

    /** Shows the output behind a failure that a report only names. */
    void quote(String version, LaunchException failure) {
        if (!failure.lastLines().isEmpty()) {
            meter.session().console().say(named(version) + " failed:");
            Console.quote(meter.session().console().err(), failure.lastLines());
        }
    }

    /** Describes the jars that differ between two releases, followed by these notes. */
    Differences differences(String before, String after, List<String> notes)
            throws LaunchException, InterruptedException {
        JarChanges changes = new JarChanges(jars(before), jars(after));
        // the library comes first on the class path, under its new name if it was relocated
        List<String> named = List.of(
                jars(before).getFirst().artifact(), jars(after).getFirst().artifact());
        List<String> all = new ArrayList<>(changes.notes());
        all.addAll(notes);
        return Differences.of(changes.list(named::contains), all);
    }

    SideMeter meter() {
        return meter;
    }

    /** Returns a release as one side of a comparison. */
    Side side(String version, ScenarioSelection cases) {
        return new Side(version, cases.configuration(), cases.scenarios(), () -> prepare(version));
    }

    /** Measures a release again with all of the program's threads; empty if the program fails. */
    Optional<MeasuredRelease> onAllThreads(MeasuredRelease release) throws LaunchException, InterruptedException {
        meter.session().step("measuring all threads of " + named(release.version()));
        prepare(release.version());
        ScenarioPlan plan = release.plan().counting(ThreadFilter.standard());
        ByteArrayOutputStream ignored = new ByteArrayOutputStream();
        return meter.measure(plan, ignored) instanceof Judged all
                ? Optional.of(new MeasuredRelease(
                        release.version(), release.jars(), plan, all.cost().withoutWorkload(), release.printed()))
                : Optional.empty();
    }

    private MeasuredRelease measure(String version) throws LaunchException, InterruptedException {
        List<Jar> jars = jars(version);
        meter.session().step("measuring " + named(version));
        ScenarioPlan command = plan(version);
        // a search or a history follows one benchmark, with the same N for all releases
        ScenarioPlan plan = BenchmarkCase.asRequested(Benchmarks.single(command, meter.session()::note))
                .called(command.name());
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Judged judged = switch (meter.measure(plan, printed)) {
            case Judged measured -> measured;
            case Failed failed ->
                throw new LaunchException("with " + named(version) + " the program fails: " + failed.reason());
        };
        if (judged.verdict() instanceof Verdict.NotComparable verdict) {
            List<String> obstacles = verdict.obstacles().stream()
                    .flatMap(obstacle -> IncomparabilityFormatter.lines(obstacle, "").stream())
                    .toList();
            throw LaunchException.notComparable(
                    "with " + named(version) + " only part of the work was counted, so the numbers"
                            + " cannot be compared:\n" + String.join("\n", obstacles));
        }
        List<String> lines =
                printed.toString(StandardCharsets.UTF_8).lines().distinct().toList();
        // all releases get the same command, so their input only differs where the user has asked for that
        return new MeasuredRelease(version, jars, plan, judged.cost().withoutWorkload(), lines);
    }

    /** Prepares and compiles the program for a release, and returns how it runs. */
    public ScenarioPlan plan(String version) throws LaunchException, InterruptedException {
        ClientProgram filled = program.with(version(version));
        List<Jar> jars = jars(version);
        prepare(version);
        ProgramOnRelease onRelease = new ProgramOnRelease(filled.plan(), jars);
        List<String> classPath = new ArrayList<>(onRelease.classPath());
        if (!filled.sources().isEmpty()) {
            Path classes = classes(version);
            new Compiler(meter.session().javaHome(), filled.plan().program().directory())
                    .compile(filled.sources(), classPath, classes, named(version), cleanup);
            // before what an earlier build may have left among the program's own classes
            classPath.add(jars.size(), classes.toString());
        }
        return onRelease.on(classPath);
    }

    /**
     * Runs the user's preparation command for a release. Call it again before each later run of that release, because the
     * preparation for another one may have overwritten its output.
     */
    public void prepare(String version) throws LaunchException, InterruptedException {
        Optional<String> asked = program.with(version(version)).preparation();
        if (asked.isEmpty()) {
            return;
        }
        String command = asked.get();
        Path directory = program.plan().program().directory();
        ExternalTool.Output result = new ExternalTool(
                        directory, Map.of(), "--prepare needs sh, which is not on the PATH")
                .run(List.of("sh", "-c", command), cleanup);
        if (result.exitCode() != 0) {
            String output = Secrets.inEnvironment(System.getenv(), directory)
                    .addCommand(command)
                    .hideIn("$ " + command + "\n" + result.text().strip());
            throw new LaunchException(
                    "the --prepare command failed for " + named(version) + " with exit code " + result.exitCode(),
                    output.lines().toList());
        }
    }

    /**
     * Creates the folder for a release's classes. The folder's name has the same length for each release, and ends as
     * in a build, so that a program which inspects its class path does the same work.
     */
    private Path classes(String version) throws LaunchException {
        try {
            return Files.createDirectories(
                    folder.resolve(String.format("%08x", version.hashCode())).resolve("classes"));
        } catch (IOException e) {
            throw new LaunchException("could not create the folder for classes: " + e.getMessage());
        }
    }

    private String named(String version) {
        return version.contains(":") ? version : library().artifact() + " " + version;
    }
}
