package dev.postage.report.cli.releases;

import dev.postage.report.cli.releases.TestResults.Outcome;
import dev.postage.report.cli.releases.TestResults.Status;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Builds a Maven project, and reads Surefire's reports. */
record MavenBuild(Maven maven, Cleanup cleanup) implements Build {
    /** Written to each module, which also shows where the modules are. */
    private static final String CLASS_PATH = ".postage-class-path";

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>\\s*([^<\\s]+)\\s*</artifactId>");
    private static final Pattern CRASH = Pattern.compile("forked VM terminated|error in the forked process");
    private static final int ERROR_LINES = 3;

    /** In characters. Windows allows 8,191 for a script's command line, and Linux 128 KiB for an argument. */
    private static final int LONGEST_SELECTION = BuildWrapper.WINDOWS ? 6_000 : 100_000;

    static Build in(Path folder, Path original, Cleanup cleanup) {
        Maven maven = BuildWrapper.find(folder, Maven.WRAPPER)
                .or(() -> BuildWrapper.find(original, Maven.WRAPPER))
                .map(wrapper -> new Maven(wrapper.command(), folder))
                .orElseGet(() -> Maven.installed(System.getenv(), folder));
        return new MavenBuild(maven, cleanup);
    }

    @Override
    public List<BuiltModule> compile(String name) throws LaunchException, IOException, InterruptedException {
        ExternalTool.Result result = maven.run(
                List.of(
                        "-DskipTests",
                        "-Dpostage.skip",
                        "package",
                        Maven.CLASS_PATH_GOAL,
                        "-DincludeScope=test",
                        "-Dmdep.outputFile=" + CLASS_PATH),
                cleanup);
        if (result.exitCode() != 0) {
            throw new LaunchException(name + " does not build: " + errors(result));
        }
        List<BuiltModule> modules = new ArrayList<>();
        for (Path file : FileTree.files(maven.directory(), CLASS_PATH)) {
            modules.add(module(file.getParent()));
            // a licence check would reject it in the next build
            Files.delete(file);
        }
        return modules;
    }

    private BuiltModule module(Path folder) throws IOException {
        Path output = folder.resolve("target");
        Path tests = output.resolve("test-classes");
        List<Jar> classPath = new ArrayList<>(List.of(Jar.of(tests), Jar.of(output.resolve("classes"))));
        classPath.addAll(Jar.listedIn(folder.resolve(CLASS_PATH)));
        classPath.removeIf(Jar::isPom);
        return new BuiltModule(
                maven.directory().relativize(folder).toString(),
                folder,
                output,
                List.of(tests),
                classPath,
                declared(folder.resolve("pom.xml")));
    }

    private static Set<String> declared(Path pom) throws IOException {
        return ARTIFACT.matcher(text(pom))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    private static String text(Path pom) throws IOException {
        return Files.isRegularFile(pom) ? Files.readString(pom, StandardCharsets.ISO_8859_1) : "";
    }

    @Override
    public TestResults test(List<BuiltModule> modules, Collection<String> classes, String mode)
            throws LaunchException, IOException, InterruptedException {
        return test(modules, List.of("-Dtest=" + String.join(",", classes), "-Dpostage.cost=" + mode));
    }

    @Override
    public TestResults unitTests(List<BuiltModule> modules, Collection<String> classes, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        List<String> properties =
                new ArrayList<>(List.of("-Djacoco.skip=true", "-Dpostage.skip", "-Dpostage.cost=skip"));
        String selection = String.join(",", classes);
        if (!selection.isEmpty() && selection.length() <= LONGEST_SELECTION) {
            properties.add("-Dtest=" + selection);
        }
        if (agent.isPresent()) {
            properties.addAll(attaching(agent.get(), modules));
        }
        return test(modules, properties);
    }

    /** Surefire appends its debug options to {@code argLine}, whereas {@code -DargLine} is ignored if the POM sets its own. */
    private static List<String> attaching(SuiteAgent agent, List<BuiltModule> modules) throws IOException {
        String options = '"' + agent.argument("${basedir}") + "\" " + String.join(" ", SuiteAgent.JIT_OPTIONS);
        return List.of(
                "-Dmaven.surefire.debug=" + options + (setsStackSize(modules) ? "" : " " + SuiteAgent.STACK_SIZE),
                // the counts are written at exit, and Surefire kills a JVM that takes 30 seconds to end
                "-Dsurefire.exitTimeout=300");
    }

    private static boolean setsStackSize(List<BuiltModule> modules) throws IOException {
        for (BuiltModule module : modules) {
            if (text(module.folder().resolve("pom.xml")).contains("-Xss")) {
                return true;
            }
        }
        return false;
    }

    private TestResults test(List<BuiltModule> modules, List<String> properties)
            throws LaunchException, IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(properties);
        arguments.addAll(List.of(
                "-DfailIfNoTests=false",
                "-Dsurefire.failIfNoSpecifiedTests=false",
                "-Dsurefire.skipAfterFailureCount=0",
                "-Dmaven.test.failure.ignore=true",
                "test"));
        ExternalTool.Result result = maven.run(arguments, cleanup);
        List<Outcome> outcomes = new ArrayList<>();
        for (BuiltModule module : modules) {
            outcomes.addAll(takeReports(module));
        }
        return new TestResults(outcomes, breakdown(result, outcomes));
    }

    /** Deletes the reports, so that a later run of fewer tests does not find them. */
    private static List<Outcome> takeReports(BuiltModule module) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (Path report : FileTree.files(module.output(), "TEST-*.xml")) {
            // a report on the class path is test data
            if (module.classPath().stream().noneMatch(entry -> report.startsWith(entry.file()))) {
                XmlFile.root(report).stream()
                        .flatMap(suite -> XmlFile.children(suite, "testcase").stream())
                        .forEach(test -> outcomes.add(outcome(module, test)));
                Files.delete(report);
            }
        }
        return outcomes;
    }

    /** Maven exits with 0 after a crash too, since it was told to ignore test failures. */
    private static Optional<String> breakdown(ExternalTool.Result result, List<Outcome> outcomes) {
        Optional<String> crash =
                Maven.errors(result.text()).filter(CRASH.asPredicate()).findFirst();
        boolean unreported =
                outcomes.isEmpty() && Maven.errors(result.text()).findAny().isPresent();
        return crash.or(() -> result.exitCode() != 0 || unreported ? Optional.of(errors(result)) : Optional.empty());
    }

    private static Outcome outcome(BuiltModule module, Element test) {
        Optional<Element> failure = XmlFile.child(test, "failure").or(() -> XmlFile.child(test, "error"));
        Optional<Element> skipped = XmlFile.child(test, "skipped");
        Status status = failure.isPresent() ? Status.FAILED : skipped.isPresent() ? Status.SKIPPED : Status.PASSED;
        String message = failure.or(() -> skipped).stream()
                .flatMap(cause -> Stream.of(cause.getAttribute("type"), cause.getAttribute("message")))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
        return new Outcome(module.folder(), test.getAttribute("classname"), test.getAttribute("name"), status, message);
    }

    /** A wrapper that cannot download Maven prints no line in Maven's format. */
    private static String errors(ExternalTool.Result result) {
        String errors = Maven.errors(result.text()).limit(ERROR_LINES).collect(Collectors.joining(" "));
        return errors.isEmpty() ? result.summary() : errors;
    }
}
