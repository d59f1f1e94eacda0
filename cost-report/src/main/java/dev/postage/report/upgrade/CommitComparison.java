package dev.postage.report.upgrade;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.releases.Build;
import dev.postage.report.releases.BuiltModule;
import dev.postage.report.releases.FileTree;
import dev.postage.report.releases.Jar;
import dev.postage.report.releases.WorkingCopy;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares what a project's messages cost now with what they cost at one of its commits. Both are built and measured in
 * the same folder, one after the other, so that not even its name differs; the user's own files are left alone.
 */
public final class CommitComparison {
    private static final String NOW = "the project as it stands";

    private final WorkingCopy repository;
    private final Path folder;
    private final Cleanup cleanup;

    /** @param folder for files of this measurement alone; a real path, as build tools report it */
    public CommitComparison(WorkingCopy repository, Path folder, Cleanup cleanup) {
        this.repository = repository;
        this.folder = folder;
        this.cleanup = cleanup;
    }

    /**
     * Builds and measures both.
     *
     * @param base names the commit
     * @param limits in addition to those of the scenarios
     * @param setupHelp a command that explains how to write a first scenario
     * @throws LaunchException if one of them does not build, or if there is nothing to measure
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     */
    public ReportDocument since(String base, ScenarioMeter meter, List<ScopedLimit> limits, String setupHelp)
            throws LaunchException, ConfigurationException, InterruptedException {
        String before = repository.commit(base);
        String now = repository.snapshot();
        ProjectScenarios scenarios = new ProjectScenarios(base, meter, limits);
        ProjectTests tests = new ProjectTests(base, folder.resolve("tests"));
        try {
            List<Jar> jars;
            try (Cleanup.Held<Path> checkout = checkedOut(before)) {
                Build build = build(base, checkout.value());
                List<BuiltModule> modules = compiled(build, base);
                scenarios.measureBase(modules);
                tests.measureBase(build, modules);
                jars = libraries(modules, checkout.value());
            }
            try (Cleanup.Held<Path> checkout = checkedOut(now)) {
                Build build = build(NOW, checkout.value());
                List<BuiltModule> modules = compiled(build, NOW);
                Map<String, ReportDocument> all = new LinkedHashMap<>(scenarios.compare(modules));
                all.putAll(tests.compare(build, modules));
                requireSome(all, tests.notes(), setupHelp);
                JarChanges changes = new JarChanges(jars, libraries(modules, checkout.value()));
                return ReportDocument.merged(all)
                        .of(new Upgrade(
                                changes.list(artifact -> modules.stream()
                                        .anyMatch(module -> module.declared().contains(artifact))),
                                Stream.of(changes.notes(), scenarios.notes(), tests.notes())
                                        .flatMap(List::stream)
                                        .distinct()
                                        .toList()));
            }
        } catch (IOException | UncheckedIOException | DocumentException e) {
            throw new LaunchException("a file of the build cannot be read: " + e.getMessage());
        }
    }

    private static void requireSome(Map<String, ReportDocument> all, List<String> skipped, String setupHelp)
            throws LaunchException {
        if (all.isEmpty()) {
            throw new LaunchException(
                    skipped.isEmpty()
                            ? "there is nothing to measure: Git tracks neither a postage.yaml nor tests with"
                                    + " @MessageCost in this project. To write a first scenario, see: " + setupHelp
                            : "nothing was measured. " + String.join(" ", skipped));
        }
    }

    private Cleanup.Held<Path> checkedOut(String commit) throws LaunchException, InterruptedException {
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

    private List<BuiltModule> compiled(Build build, String name)
            throws LaunchException, IOException, InterruptedException {
        try {
            return build.compile(name);
        } catch (LaunchException e) {
            throw repository
                    .submoduleAdvice()
                    .map(advice -> new LaunchException(e.getMessage() + " " + advice))
                    .orElse(e);
        }
    }

    /** Leaves out the project's own modules, which differ anyway. */
    private static List<Jar> libraries(List<BuiltModule> modules, Path project) {
        return modules.stream()
                .flatMap(module -> module.classPath().stream())
                .filter(jar -> !jar.file().startsWith(project))
                .toList();
    }
}
