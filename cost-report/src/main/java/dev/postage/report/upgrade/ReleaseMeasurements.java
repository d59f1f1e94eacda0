package dev.postage.report.upgrade;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.releases.Compiler;
import dev.postage.report.releases.Dependency;
import dev.postage.report.releases.ExternalTool;
import dev.postage.report.releases.Jar;
import dev.postage.report.releases.Library;
import dev.postage.report.releases.Repositories;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures one program with releases of a library, each once. Threads: one. */
public final class ReleaseMeasurements {
    private final ClientProgram user;
    private final Repositories repositories;
    private final ProgramMeter meter;
    private final Path folder;
    private final Cleanup cleanup;
    private final Map<String, List<Jar>> resolved = new HashMap<>();
    private final Map<String, MeasuredRelease> measured = new HashMap<>();

    /** @param folder for classes that are compiled */
    public ReleaseMeasurements(
            ClientProgram user, Repositories repositories, ProgramMeter meter, Path folder, Cleanup cleanup) {
        this.user = user;
        this.repositories = repositories;
        this.meter = meter;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    Library library() {
        return user.library();
    }

    ClientProgram user() {
        return user;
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
        jars(first);
        jars(last);
        return between;
    }

    /** The newest of each of the last minor releases, see {@link Repositories#minors}. */
    public List<String> minors(int most) throws LaunchException, InterruptedException {
        return repositories.minors(most);
    }

    /**
     * What a release brings, so that one that is not there is told before another has been measured.
     *
     * @throws LaunchException as {@link Repositories#jars}
     */
    List<Jar> jars(String version) throws LaunchException, InterruptedException {
        if (!resolved.containsKey(version)) {
            resolved.put(version, repositories.jars(version));
        }
        return resolved.get(version);
    }

    /**
     * What a message costs with a release.
     *
     * @throws LaunchException when it cannot be had, and when the program cannot be measured with it
     */
    public MeasuredRelease release(String version) throws LaunchException, InterruptedException {
        if (!measured.containsKey(version)) {
            measured.put(version, measure(version));
        }
        return measured.get(version);
    }

    private MeasuredRelease measure(String version) throws LaunchException, InterruptedException {
        List<Jar> jars = jars(version);
        ScenarioPlan plan = plan(user.with(version(version)), jars, version);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        ScenarioResult result = meter.measure(plan, new PrintStream(printed, true, StandardCharsets.UTF_8));
        if (!(result instanceof Judged judged)) {
            throw new LaunchException("with " + named(version) + " the program fails: " + ((Failed) result).reason());
        }
        if (judged.verdict() instanceof Verdict.NotComparable) {
            throw new LaunchException("with " + named(version) + " only part of the work was counted, so the numbers"
                    + " cannot be compared:\n" + String.join("\n", meter.obstacles(judged)));
        }
        List<String> lines =
                printed.toString(StandardCharsets.UTF_8).lines().distinct().toList();
        return new MeasuredRelease(version, jars, plan, judged.cost(), lines);
    }

    private ScenarioPlan plan(ClientProgram filled, List<Jar> jars, String version)
            throws LaunchException, InterruptedException {
        prepare(version);
        ProgramOnRelease program = new ProgramOnRelease(filled.plan(), jars);
        List<String> classPath = new ArrayList<>(program.classPath());
        if (!filled.sources().isEmpty()) {
            Path classes = classes(version);
            new Compiler(meter.javaHome(), filled.plan().program().directory())
                    .compile(filled.sources(), classPath, classes, named(version), cleanup);
            // before what an earlier build may have left among the program's own classes
            classPath.add(jars.size(), classes.toString());
        }
        return program.on(classPath);
    }

    /**
     * Runs what the user wants to be run before a release is measured. Whoever runs one again has to do this again: what another one
     * has left behind may be in its place.
     */
    public void prepare(String version) throws LaunchException, InterruptedException {
        Optional<String> asked = user.with(version(version)).preparation();
        if (asked.isEmpty()) {
            return;
        }
        String command = asked.get();
        Path directory = user.plan().program().directory();
        ExternalTool.Result result = new ExternalTool(
                        directory, Map.of(), "no sh found, expected a shell for --prepare")
                .run(List.of("sh", "-c", command), cleanup);
        if (result.exitCode() != 0) {
            throw new LaunchException("for " + named(version) + " '" + command + "' ended with exit code "
                    + result.exitCode() + ": " + result.text().strip());
        }
    }

    /**
     * The folder's name has the same length for each release, and the end that builds give it, so that programs which look at their
     * class path do the same.
     */
    private Path classes(String version) throws LaunchException {
        try {
            return Files.createDirectories(
                    folder.resolve(String.format("%08x", version.hashCode())).resolve("classes"));
        } catch (IOException e) {
            throw new LaunchException("the folder for classes cannot be made: " + e.getMessage());
        }
    }

    private String named(String version) {
        return version.contains(":") ? version : library().artifact() + " " + version;
    }
}
