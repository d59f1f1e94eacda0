package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.libraries.Maven;
import dev.postage.report.compare.tools.BuildWrapper;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.compare.tools.XmlFile;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Runs Maven with Postage's extension, and reads the reports of Surefire and Failsafe.
 *
 * @param maven runs in the folder that the user has chosen
 * @param root the folder of the outermost POM that has that folder among its modules
 */
record MavenTool(Maven maven, Path root, Cleanup cleanup) implements BuildTool {
    /** Named as text, because only Maven can load them. */
    private static final List<String> EXTENSION = List.of(
            "BuildPlanner", "CountedJvm", "Exchange", "ModuleReporter", "Parameters", "Reactor", "TestConfigurer");

    private static final Pattern CRASH =
            Pattern.compile("forked VM terminated|error in the forked process|timeout (or other error )?in the fork");
    private static final int ERROR_LINES = 3;

    static BuildTool in(Path folder, Path checkout, Cleanup cleanup) {
        Maven maven = BuildWrapper.find(folder, Maven.WRAPPER)
                .map(wrapper -> new Maven(wrapper.command(), folder))
                .orElseGet(() -> Maven.installed(System.getenv(), folder));
        Path root = folder;
        for (Path above = folder.getParent(); above.startsWith(checkout); above = above.getParent()) {
            root = mayHaveModule(above, root) ? above : root;
        }
        return new MavenTool(maven, root, cleanup);
    }

    /** Only chooses where Maven starts. Maven then reports whether the module is part of that build. */
    static boolean mayHaveModule(Path parent, Path module) {
        Optional<Element> pom = XmlFile.root(parent.resolve("pom.xml"));
        String path = parent.relativize(module).toString().replace(File.separatorChar, '/');
        return (parent.equals(module.getParent())
                        && pom.filter(MavenTool::discoversSubprojects).isPresent())
                || pom.stream()
                        .flatMap(project -> Stream.of("module", "subproject").map(project::getElementsByTagName))
                        .flatMap(nodes -> IntStream.range(0, nodes.getLength()).mapToObj(nodes::item))
                        .map(node -> node.getTextContent().strip().replaceAll("^\\./|/([^/]+\\.xml)?$", ""))
                        .anyMatch(name -> name.equals(path) || name.contains("${"));
    }

    /** From model 4.1.0 on, an aggregator that lists no subprojects has one in each subfolder with a POM. */
    static boolean discoversSubprojects(Element pom) {
        return XmlFile.text(pom, "packaging").equals(Optional.of("pom"))
                && !XmlFile.text(pom, "modelVersion").equals(Optional.of("4.0.0"))
                && Stream.of("modules", "subprojects")
                        .allMatch(list -> XmlFile.text(pom, list).orElse("").isEmpty());
    }

    @Override
    public ExternalTool.Result run(List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException {
        for (String name : EXTENSION) {
            String file = "/dev/postage/report/compare/extension/" + name + ".class";
            exchange.provide(file, "extension" + file);
        }
        exchange.provide("components.xml", "extension/META-INF/plexus/components.xml");
        exchange.set("class-path-goal", List.of(Maven.CLASS_PATH_GOAL));
        if (root.equals(maven.directory())) {
            return runIn(root, arguments, exchange);
        }
        exchange.set("folder", List.of(maven.directory()));
        ExternalTool.Result result = runIn(root, arguments, exchange);
        // a module of an inactive profile is a build of its own
        return exchange.facts().has("selected") ? result : runIn(maven.directory(), arguments, exchange);
    }

    private ExternalTool.Result runIn(Path folder, List<String> arguments, BuildExchange exchange)
            throws LaunchException, InterruptedException {
        List<String> words = new ArrayList<>(arguments);
        words.addAll(List.of(
                "--fail-never",
                // a module that is restored from the cache runs no tests
                "-Dmaven.build.cache.enabled=false",
                "-Dmaven.ext.class.path=" + exchange.folder().resolve("extension")));
        return new Maven(maven.command(), folder).run(words, BuildTool.variables(exchange, "MAVEN_OPTS"), cleanup);
    }

    @Override
    public List<Outcome> outcomes(Facts facts) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (Fact reports : facts.withKey("reports").toList()) {
            outcomes.addAll(takeReports(reports.module(), Path.of(reports.value())));
        }
        return outcomes;
    }

    /** Replaces the reports with the names of their classes, which tell the extension where to run a class again. */
    private static List<Outcome> takeReports(Path module, Path folder) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        Set<String> classes = new LinkedHashSet<>();
        for (Path report : FileTree.files(folder, "TEST-*.xml")) {
            // a dynamic test is reported under the display name of its class
            classes.add(report.getFileName().toString().replaceAll("^TEST-|\\.xml$", ""));
            // TestNG writes reports of its own to a folder below
            XmlFile.root(report).filter(any -> report.getParent().equals(folder)).stream()
                    .flatMap(suite -> XmlFile.children(suite, "testcase").stream())
                    .forEach(test -> outcomes.add(outcome(module, test)));
            Files.delete(report);
        }
        outcomes.forEach(test ->
                classes.addAll(List.of(test.className(), test.className().replaceFirst("\\$.*", ""))));
        Files.write(
                Files.createDirectories(folder).resolve("classes"),
                classes,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return outcomes;
    }

    private static Outcome outcome(Path module, Element test) {
        Optional<Element> failure = XmlFile.child(test, "failure").or(() -> XmlFile.child(test, "error"));
        Optional<Element> skipped = XmlFile.child(test, "skipped");
        boolean flaky = XmlFile.child(test, "flakyFailure")
                .or(() -> XmlFile.child(test, "flakyError"))
                .isPresent();
        Status passed = flaky ? Status.RETRIED : Status.PASSED;
        Status status = failure.isPresent() ? Status.FAILED : skipped.isPresent() ? Status.SKIPPED : passed;
        String message = failure.or(() -> skipped).stream()
                .flatMap(cause -> Stream.of(cause.getAttribute("type"), cause.getAttribute("message")))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
        return new Outcome(module, test.getAttribute("classname"), test.getAttribute("name"), status, message);
    }

    @Override
    public String errors(String output) {
        return Maven.errors(output).limit(ERROR_LINES).collect(Collectors.joining(" "));
    }

    /** Surefire 2 only logs a crash if it is told to ignore test failures. The message starts by naming the folder of the reports. */
    @Override
    public Optional<String> crash(Facts module, String output) {
        return module.values("reports").stream()
                .flatMap(reports -> output.lines()
                        .dropWhile(line -> !line.contains(reports + " for the individual test results"))
                        .takeWhile(line -> !line.startsWith("[INFO]")))
                .filter(CRASH.asPredicate())
                .findFirst();
    }
}
