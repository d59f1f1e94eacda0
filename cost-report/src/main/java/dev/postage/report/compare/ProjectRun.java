package dev.postage.report.compare;

import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.code.directives.Directive;
import dev.postage.report.code.directives.Directives;
import dev.postage.report.code.directives.HotMethodFinder;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.builds.Build;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.profile.SuiteFlame;
import dev.postage.report.read.BuildFolders;
import dev.postage.report.read.BuildLayout;
import dev.postage.report.read.SuiteLineSearch;
import dev.postage.report.result.Draft;
import dev.postage.report.result.HotCosts;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.SuiteLineCosts;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.SourceVersion;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.suite.SuiteJudge;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What {@code count}, {@code report} and {@code flame} do with the tests of a Maven or Gradle project. */
public record ProjectRun(Console console, Cleanup cleanup, List<String> buildArguments, List<String> included) {

    /** The help for {@code --tests}. */
    public static final String HELP = "Build the Maven or Gradle project in this folder, and count its tests."
            + " The arguments after '--' are for the build. This is the default if there is nothing else to measure.";

    /** Whether a command without a program or scenario is meant for the project in the working directory. */
    public static boolean isDefault(Console console) {
        if (!Build.isIn(console.directory())) {
            return false;
        }
        try {
            Configuration.find(console.directory());
            return false;
        } catch (ConfigurationException _) {
            return true;
        }
    }

    /**
     * Lists the most expensive lines of the main code. If the build did not finish, the report fails, but has the
     * lines so far.
     *
     * @param hot the names of hot methods, besides the marked ones
     * @throws LaunchException if the project cannot be built, or its tests run none of its main code
     * @throws IOException if a file cannot be read or written
     */
    public Result lines(ResultWriter writer, List<Glob> noAdvice, List<String> hot)
            throws LaunchException, IOException, InterruptedException {
        writer.requireWritable();
        ProjectTests.Counted counted = count("methods=lines");
        SourceFiles sources = new SourceFiles(counted.root(), Map.of());
        Directives directives = new Directives(sources.matching(Directive.CLUE, Directive.EXTENSIONS));
        WasteSearch search = new WasteSearch(new ClassFiles(counted.classFolders()), sources);
        SuiteLineCosts lines = new SuiteLineSearch(
                        search,
                        noAdvice,
                        (type, file) -> sources.onlyText(type, file)
                                .map(text -> SourceVersion.of(text.digest()))
                                .orElse(SourceVersion.unknown(file + " was not found, or is in several modules.")))
                .in(
                        counted.suite(),
                        new MainCode(counted.build().classes(/* tests= */ false).stream()),
                        DataMappings.in(counted.build().dataMappings()))
                .with(hotMethods(counted, directives, hot));
        search.usedDirectives().forEach(directives::accept);
        directives.warnings().forEach(console::note);
        if (lines.costliest().isEmpty()) {
            throw new LaunchException(counted.failure()
                    .orElse("the tests ran no lines of the main code that Postage can count."
                            + " Shared set-up, such as @BeforeAll, is left out. If the tests run more than that,"
                            + " check that the code is compiled with line numbers,"
                            + " and that the tests do not run with -Xint"));
        }
        JudgedSuite judged = new SuiteJudge(Optional.empty(), List.of()).judge(counted.suite());
        Draft draft = Draft.of(TestSuite.of(judged, false, Optional.of(lines)));
        if (counted.failure().isPresent()) {
            console.note(counted.failure().get());
            Failed rest = new Failed("some tests", "the build failed. See its errors in the log");
            Draft build = Draft.of(new Report(List.of(rest), false));
            draft = Draft.merging(new TreeMap<>(Map.of("tests", draft, "build", build)));
        }
        Result report = draft.finish();
        writer.print(report, false);
        writer.writeFiles(report);
        return report;
    }

    private List<HotMethod> hotMethods(ProjectTests.Counted counted, Directives directives, List<String> names)
            throws IOException {
        if (directives.open(Directive.Kind.HOT).isEmpty() && names.isEmpty()) {
            return List.of();
        }
        BuildLayout layout = new BuildLayout(counted.classFolders(), List.of(), List.of());
        HotMethodFinder finder = new HotMethodFinder(
                new BuildFolders(counted.root(), counted.root(), layout).classes(/* tests= */ false));
        finder.add(directives, _ -> false);
        for (String name : names) {
            if (!finder.add(name)) {
                throw new UsageException(finder.whyUnknown(name));
            }
        }
        return finder.paths().stream()
                .map(path -> HotCosts.measured(path.method(), List.of(counted.suite())))
                .toList();
    }

    /**
     * Draws the call paths of the tests.
     *
     * @throws LaunchException if the build does not finish; the tests that did are drawn first
     * @throws IOException if a file cannot be read or written
     */
    public void draw(SuiteFlame graph) throws LaunchException, IOException, InterruptedException {
        ProjectTests.Counted counted = count("tree=on");
        graph.requireData(counted.suite());
        graph.write(counted.suite()).ifPresent(console::note);
        if (counted.failure().isPresent()) {
            throw new LaunchException(
                    "the graph is incomplete, because " + counted.failure().get());
        }
    }

    private ProjectTests.Counted count(String option) throws LaunchException, IOException, InterruptedException {
        console.say("Counting the tests of this project, in a copy");
        return new ProjectTests(console.directory(), console.environment(), cleanup, console.progress(), console::note)
                .count(option, buildArguments, included);
    }
}
