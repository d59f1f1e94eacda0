package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.tools.BuildWrapper;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.compare.tools.Maven;
import dev.postage.report.files.XmlFile;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Runs Maven with Postage's extension.
 *
 * @param folder the one that the user has chosen
 * @param root the folder of the outermost POM that has that folder among its modules
 */
record MavenTool(Path folder, Path root, Cleanup cleanup) implements BuildTool {
    private static final String EXTENSIONS = "-Dmaven.ext.class.path=";
    private static final Pattern EXTENSIONS_OPTION = Pattern.compile(Pattern.quote(EXTENSIONS) + "(\"[^\"]+\"|\\S+)");
    private static final Pattern CRASH =
            Pattern.compile("forked VM terminated|error in the forked process|timeout (or other error )?in the fork");
    private static final int ERROR_LINES = 3;

    static MavenTool in(Path folder, Path checkout, Cleanup cleanup) {
        Path root = folder;
        for (Path above = folder.getParent(); above.startsWith(checkout); above = above.getParent()) {
            root = mayHaveModule(above, root) ? above : root;
        }
        return new MavenTool(folder, root, cleanup);
    }

    /** Some Gradle projects keep a POM that only lists their dependencies, for tools that scan them. */
    static boolean builds(Path folder) {
        Path pom = folder.resolve("pom.xml");
        boolean onlyDependencies = XmlFile.root(pom)
                .filter(project -> !discoversSubprojects(project))
                .filter(project -> Stream.of("build", "parent", "modules", "subprojects", "properties")
                        .allMatch(name -> XmlFile.child(project, name).isEmpty()))
                .isPresent();
        return Files.isRegularFile(pom) && !(onlyDependencies && Files.isDirectory(folder.resolve("gradle/wrapper")));
    }

    /** Only chooses where Maven starts. Maven then reports whether the module is part of that build. */
    static boolean mayHaveModule(Path parent, Path module) {
        Optional<Element> pom = XmlFile.root(parent.resolve("pom.xml"));
        String path = FileTree.withSlashes(parent.relativize(module));
        return (parent.equals(module.getParent())
                        && pom.filter(MavenTool::discoversSubprojects).isPresent())
                || pom.stream()
                        .flatMap(project -> Stream.of("module", "subproject").map(project::getElementsByTagName))
                        .flatMap(nodes -> IntStream.range(0, nodes.getLength()).mapToObj(nodes::item))
                        .map(node -> node.getTextContent().strip().replaceAll("^\\./|/([^/]+\\.xml)?$", ""))
                        .anyMatch(name -> name.equals(path) || name.contains("${"));
    }

    /**
     * Whether a POM finds its subprojects automatically. From model 4.1.0 on, an aggregator that lists no subprojects
     * has one in each subfolder with a POM.
     */
    static boolean discoversSubprojects(Element pom) {
        return XmlFile.text(pom, "packaging").equals(Optional.of("pom"))
                && !XmlFile.text(pom, "modelVersion").equals(Optional.of("4.0.0"))
                && Stream.of("modules", "subprojects")
                        .allMatch(list -> XmlFile.text(pom, list).orElse("").isEmpty());
    }

    @Override
    public ExternalTool.Output run(List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException {
        exchange.set("class-path-goal", List.of(Maven.CLASS_PATH_GOAL));
        if (root.equals(folder)) {
            return runIn(root, arguments, exchange);
        }
        exchange.set("folder", List.of(folder));
        ExternalTool.Output result = runIn(root, arguments, exchange);
        return exchange.facts().has("selected") ? result : runAlone(result, arguments, exchange);
    }

    @Override
    public List<String> command() {
        return mavenFor(folder).command();
    }

    /** Adds the extensions that the environment names, as Jenkins does, because Postage's would replace them. */
    static List<String> withExtensionsOf(Map<String, String> environment, List<String> arguments) {
        Stream<String> extensions = Stream.of("JAVA_TOOL_OPTIONS", "MAVEN_OPTS", "MAVEN_ARGS")
                .flatMap(name -> EXTENSIONS_OPTION
                        .matcher(environment.getOrDefault(name, ""))
                        .results())
                .map(option -> option.group().replace("\"", ""));
        return Stream.concat(extensions, arguments.stream()).toList();
    }

    /** The user may name an extension of their own. */
    @Override
    public List<String> withPostage(List<String> arguments, BuildExchange exchange) throws IOException {
        exchange.set("crash", List.of(CRASH.pattern()));
        ExtensionFiles files = new ExtensionFiles(exchange);
        files.copy("components.xml", files.classPath().resolve("META-INF/plexus/components.xml"));
        String others = arguments.stream()
                .filter(word -> word.startsWith(EXTENSIONS))
                .map(word -> File.pathSeparator + word.substring(EXTENSIONS.length()))
                .collect(Collectors.joining());
        List<String> words = new ArrayList<>(arguments);
        // a module that is restored from the cache runs no tests
        words.add("-Dmaven.build.cache.enabled=false");
        words.add(EXTENSIONS + files.classPath() + others);
        return words;
    }

    /** A module of an inactive profile is a build of its own, and so is one whose root cannot be read. */
    private ExternalTool.Output runAlone(ExternalTool.Output ofRoot, List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException {
        boolean rootFailed = !exchange.facts().has("reactor");
        ExternalTool.Output alone = runIn(folder, arguments, exchange);
        if (rootFailed && alone.text().contains("Could not resolve dependencies")) {
            // it lacks a sibling, so the root's error is the one to fix
            Files.writeString(exchange.factsFile(), "");
            return ofRoot;
        }
        return alone;
    }

    private ExternalTool.Output runIn(Path project, List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException {
        List<String> words = withPostage(arguments, exchange);
        words.add("--fail-never");
        Map<String, String> variables = new HashMap<>(BuildTool.variables(exchange, "MAVEN_OPTS"));
        if (!project.equals(folder) && hasOwnOptions()) {
            variables.put("MAVEN_BASEDIR", folder.toString());
        }
        return mavenFor(project).run(words, variables, cleanup);
    }

    /** A module's own wrapper and options need Maven to start in its folder, with the root's POM as an argument. */
    Maven mavenFor(Path project) {
        boolean onlyWrapper = wrapper(project).isEmpty() && wrapper(folder).isPresent();
        Path start = onlyWrapper || hasOwnOptions() ? folder : project;
        List<String> command = new ArrayList<>(wrapper(start)
                .orElseGet(() -> Maven.installed(System.getenv(), start).command()));
        if (!start.equals(project)) {
            command.addAll(List.of("-f", project.resolve("pom.xml").toString()));
        }
        return new Maven(command, start);
    }

    /**
     * Whether the project has Maven options of its own, which may exclude tests. The wrapper of another folder cannot
     * use them, since it needs its own {@code .mvn}.
     */
    private boolean hasOwnOptions() {
        return Files.exists(folder.resolve(".mvn/maven.config"))
                && (Files.exists(folder.resolve(Maven.WRAPPER))
                        || wrapper(folder).isEmpty());
    }

    private static Optional<List<String>> wrapper(Path start) {
        return BuildWrapper.find(start, Maven.WRAPPER).map(BuildWrapper::command);
    }

    @Override
    public List<Outcome> outcomes(Facts facts, Predicate<Path> finished) throws IOException {
        List<Outcome> outcomes = new ArrayList<>(HungJvms.outcomes(facts));
        for (Fact reports : facts.withKey("reports").toList()) {
            outcomes.addAll(
                    SurefireReports.take(reports.module(), Path.of(reports.value()), finished.test(reports.module())));
        }
        return outcomes;
    }

    @Override
    public String errors(String output) {
        String joined = Maven.errors(output).limit(ERROR_LINES).collect(Collectors.joining("\n"));
        // each line is an error of its own, unless the one before it announces it
        return joined.replaceAll("(?<=[:.])\n", " ").replace("\n", "; ");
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
