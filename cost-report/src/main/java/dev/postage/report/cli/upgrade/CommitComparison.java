package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.Build;
import dev.postage.report.cli.releases.BuiltModule;
import dev.postage.report.cli.releases.FileTree;
import dev.postage.report.cli.releases.Jar;
import dev.postage.report.cli.releases.SuiteAgent;
import dev.postage.report.cli.releases.WorkingCopy;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares what a project's messages cost now with what they cost at one of its commits. Both are built and measured in
 * the same folder, one after the other, so that not even its name differs; the user's own files are left alone.
 */
final class CommitComparison {
    private static final String NOW = "the working tree";

    private final WorkingCopy repository;
    private final Path folder;
    private final Cleanup cleanup;
    private final Consumer<String> steps;

    /**
     * @param folder for files of this measurement alone; a real path, as build tools report it
     * @param steps is told what is being done, such as "building main"
     */
    public CommitComparison(WorkingCopy repository, Path folder, Cleanup cleanup, Consumer<String> steps) {
        this.repository = repository;
        this.folder = folder;
        this.cleanup = cleanup;
        this.steps = steps;
    }

    /**
     * Compares the scenarios and the tests with {@code @MessageCost}, or the ordinary tests if the project has neither.
     *
     * @param base names the commit
     * @param limits as the user wrote them, in addition to those of the scenarios
     * @param setupHelp a command that explains how to write a first scenario
     * @throws LaunchException if one of them does not build, or if there is nothing to measure
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit is malformed, or cannot apply to the ordinary tests
     */
    public ReportDocument since(String base, UpgradeMeter meter, List<String> limits, String setupHelp)
            throws LaunchException, ConfigurationException, LimitException, InterruptedException {
        String before = repository.commit(base);
        String now = repository.snapshot();
        ProjectScenarios scenarios = new ProjectScenarios(base, meter, parsed(limits));
        ProjectTests tests = new ProjectTests(base, folder.resolve("tests"));
        try {
            List<Jar> jars;
            try (Cleanup.Held<Path> checkout = checkedOut(before)) {
                Side side = compiled(base, checkout.value());
                scenarios.measureBase(side.modules());
                tests.measureBase(side.build(), side.modules());
                jars = side.libraries();
            }
            Side side;
            CountedSuites suites;
            try (Cleanup.Held<Path> checkout = checkedOut(now)) {
                side = compiled(NOW, checkout.value());
                Map<String, ReportDocument> all = new LinkedHashMap<>(scenarios.compare(side.modules()));
                all.putAll(tests.compare(side.build(), side.modules()));
                if (!all.isEmpty()) {
                    return document(all, jars, side, List.of(scenarios.notes(), tests.notes()));
                }
                if (!tests.notes().isEmpty()) {
                    throw new LaunchException("nothing was measured. " + String.join(" ", tests.notes()));
                }
                suites = requireSome(
                        countTests(side, NOW),
                        "Git tracks no postage.yaml in this project, and it has no tests. To write a first scenario, see: "
                                + setupHelp);
            }
            return compareTests(base, before, side, suites, limits);
        } catch (IOException | UncheckedIOException | DocumentException e) {
            throw unreadable(e);
        }
    }

    /**
     * Compares the ordinary tests alone. Parameters and exceptions are those of {@link #since}.
     */
    public ReportDocument testsSince(String base, List<String> limits)
            throws LaunchException, LimitException, InterruptedException {
        String before = repository.commit(base);
        try {
            Side side;
            CountedSuites suites;
            try (Cleanup.Held<Path> checkout = checkedOut(repository.snapshot())) {
                side = compiled(NOW, checkout.value());
                suites = requireSome(countTests(side, NOW), "the build ran no tests");
            }
            return compareTests(base, before, side, suites, limits);
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    /** The earlier commit comes last, because only the later one shows whether its tests have to be counted. */
    private ReportDocument compareTests(String base, String commit, Side now, CountedSuites suites, List<String> limits)
            throws LaunchException, LimitException, IOException, InterruptedException {
        try (Cleanup.Held<Path> checkout = checkedOut(commit)) {
            Side before = compiled(base, checkout.value());
            SuiteComparison comparison = new SuiteComparison(base, countTests(before, base), suites);
            return document(comparison.reports(limits, folder), before.libraries(), now, List.of(comparison.notes()));
        }
    }

    private CountedSuites countTests(Side side, String name) throws LaunchException, IOException, InterruptedException {
        steps.accept("running the tests of " + name);
        SuiteAgent agent = new SuiteAgent(AgentJar.find(), folder.resolve("suite.classes"));
        return CountedSuites.of(side.build(), side.modules(), agent, name);
    }

    private static CountedSuites requireSome(CountedSuites counted, String reason) throws LaunchException {
        if (counted.suites().isEmpty()) {
            throw new LaunchException("there is nothing to measure: " + reason);
        }
        return counted;
    }

    private static ReportDocument document(
            Map<String, ReportDocument> reports, List<Jar> earlierJars, Side now, List<List<String>> notes) {
        JarChanges changes = new JarChanges(earlierJars, now.libraries());
        return ReportDocument.merged(reports)
                .of(new Upgrade(
                        changes.list(artifact -> now.modules().stream()
                                .anyMatch(module -> module.declared().contains(artifact))),
                        Stream.concat(Stream.of(changes.notes()), notes.stream())
                                .flatMap(List::stream)
                                .distinct()
                                .toList()));
    }

    private static List<ScopedLimit> parsed(List<String> limits) throws LimitException {
        List<ScopedLimit> parsed = new ArrayList<>();
        for (String limit : limits) {
            parsed.add(ScopedLimit.parse(limit));
        }
        return parsed;
    }

    private static LaunchException unreadable(Exception e) {
        return new LaunchException("a file of the build cannot be read: " + e.getMessage());
    }

    private Cleanup.Held<Path> checkedOut(String commit) throws LaunchException, InterruptedException {
        steps.accept("checking out the project");
        return repository.checkOut(commit, folder.resolve("project"));
    }

    private Build build(String name, Path checkout) throws LaunchException, IOException, InterruptedException {
        Path scratch = folder.resolve("build");
        FileTree.delete(scratch);
        return Build.in(
                        checkout.resolve(repository.prefix()),
                        repository.directory(),
                        Files.createDirectory(scratch),
                        cleanup)
                .orElseThrow(() -> new LaunchException(name + " has no pom.xml, build.gradle or settings.gradle in this"
                        + " folder. Run the command in the folder of a Maven or Gradle project that Git tracks"));
    }

    private Side compiled(String name, Path checkout) throws LaunchException, IOException, InterruptedException {
        steps.accept("building " + name);
        Build build = build(name, checkout);
        try {
            Side side = new Side(build, build.compile(name), checkout);
            steps.accept("measuring " + name);
            return side;
        } catch (LaunchException e) {
            throw repository
                    .submoduleAdvice()
                    .map(advice -> new LaunchException(e.getMessage() + " " + advice))
                    .orElse(e);
        }
    }

    /** One of the two commits, compiled. Its build can only be run while it is checked out. */
    private record Side(Build build, List<BuiltModule> modules, Path checkout) {
        /** Leaves out the project's own modules, which differ anyway. */
        List<Jar> libraries() {
            return modules.stream()
                    .flatMap(module -> module.classPath().stream())
                    .filter(jar -> !jar.file().startsWith(checkout))
                    .toList();
        }
    }
}
