package dev.postage.report.compare;

import dev.postage.report.code.classpath.Project;
import dev.postage.report.compare.builds.Build;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.FailureQuotes;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.ProjectCopy;
import dev.postage.report.compare.suites.ReportedTest;
import dev.postage.report.compare.suites.TestOutcomes;
import dev.postage.report.console.Steps;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.BuildLayout;
import dev.postage.report.read.SuiteReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds a private copy of the user's project, and counts its tests once. The project need not be in Git.
 *
 * @param directory the user's folder, in a Maven or Gradle project
 * @param steps is told what is being built or tested
 * @param notes receives the caveats of the result
 */
public record ProjectTests(
        Path directory, Map<String, String> environment, Cleanup cleanup, Steps steps, Consumer<String> notes) {

    private static final int MAX_NAMED = 3;

    /**
     * The tests of all modules, as one suite.
     *
     * @param build the folders of all modules
     * @param failure why some tests did not run to their end, or lost their counts
     */
    public record Counted(SuiteCost suite, BuildFolders build, Optional<String> failure) {
        /** The copy, which exists until the command ends. */
        public Path root() {
            return build.module();
        }

        /** The class folders of the main code. */
        public List<Path> classFolders() {
            return build.layout().main();
        }
    }

    /**
     * Counts the tests, including those that fail.
     *
     * @param option of the agent, which says what to record
     * @param included paths or globs of ignored files that the build needs
     * @throws LaunchException if the project cannot be built, or no test was counted
     * @throws IOException if a file cannot be copied or read
     */
    public Counted count(String option, List<String> buildArguments, List<String> included)
            throws LaunchException, IOException, InterruptedException {
        Path top = Project.root(directory.toRealPath())
                .orElseThrow(() -> new LaunchException(
                        "there is no pom.xml, build.gradle or settings.gradle in this folder or above it."
                                + " Run the command in a Maven or Gradle project"));
        steps.step("copying the project");
        Path folder = TempFolder.make(cleanup).toRealPath();

        ProjectCopy copy = ProjectCopy.of(directory.toRealPath(), top, included, folder, cleanup, notes);
        Path original = copy.included().root().toRealPath();
        Path root = copy.root();
        Build build = new Build(
                root,
                folder,
                new Build.Invocation(original.relativize(directory.toRealPath()).toString(), buildArguments, false),
                cleanup,
                steps);
        build.hide(copy.included());

        steps.step("building the project");
        Path classCache = new ResultCache(environment).classFolder(original).orElse(folder);
        SuiteAgent agent = new SuiteAgent(AgentJar.loadable(), classCache, List.of(option));
        BuildResult result = build.runFirst(
                TestSelection.ordinary(List.of(), Set.of(), Optional.of(agent)),
                "running the tests",
                () -> ProjectCopy.of(directory.toRealPath(), top, included, folder, cleanup, _ -> {}));
        new FailureQuotes(steps).show("the copy", result, /* withTests= */ true);
        steps.step("reading the counts");
        return read(result, root);
    }

    private Counted read(BuildResult result, Path root) throws LaunchException, IOException {
        List<String> folders = result.tests().writtenCounts().values().stream()
                .map(Path::toString)
                .sorted()
                .toList();
        if (folders.isEmpty()) {
            throw new LaunchException(breakdown(result)
                    .orElse("the build ran no tests. If they need a profile, goal or task, name it:"
                            + " postage count --tests -- verify"));
        }
        addNotes(result);
        List<BuildLayout> layouts = result.modules().stream()
                .map(module -> module.folders().layout())
                .toList();
        BuildLayout all = new BuildLayout(
                layouts.stream().flatMap(layout -> layout.main().stream()).toList(),
                layouts.stream().flatMap(layout -> layout.tests().stream()).toList(),
                List.of());
        BuildFolders build =
                new BuildFolders(root, result.modules().getFirst().folders().output(), all);
        return new Counted(SuiteReader.read(root, folders, build), build, breakdown(result));
    }

    private static Optional<String> breakdown(BuildResult result) throws IOException {
        Optional<String> lost = result.tests().lostCounts()
                ? Optional.of("a test JVM ended before it had written its counts")
                : Optional.empty();
        return result.breakdown()
                .map(reason -> "the build failed: " + reason)
                .or(() -> lost)
                .map(reason -> reason + ".\n" + result.troubleshooting());
    }

    private void addNotes(BuildResult result) {

        List<String> failed = TestOutcomes.of(result).failures().keySet().stream()
                .map(ReportedTest::label)
                .toList();
        if (!failed.isEmpty()) {
            notes.accept("counted only up to a failure: " + PlainText.abridged(failed, "; ", MAX_NAMED, "test"));
        }
        result.adjustments().notes().forEach(notes);
    }
}
