package dev.postage.report.compare.builds;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.ResourceFile;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.FailureReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What one run of a build reported. Modules go by their names. The messages of tests and the output of failures may
 * hold secrets that Postage does not know, so only the terminal shows them, and a report gets their {@code reason()}.
 *
 * @param modules the modules that the run built, or tried to
 * @param unreached the modules whose tests were skipped, because the change cannot reach them
 * @param failures the modules that were not built and tested to the end, starting with the first that failed
 */
public record BuildResult(
        List<BuiltModule> modules,
        List<String> unreached,
        TestReports tests,
        Map<String, Failure> failures,
        Adjustments adjustments,
        BuildLog log) {

    /** A jar in Gradle's cache, or in a Maven repository, whose folders end with the artifact and its version. */
    private static final Pattern DOWNLOAD = Pattern.compile(".*/modules-2/.*|.*/([^/]+)/([^/]+)/\\1-\\2[^/]*\\.jar");

    private static final Pattern EXCEPTION = Pattern.compile("((?:\\w+\\.)+[A-Z][\\w$]*)(?::|$)");

    /** The start of the summary of a tool that has printed no error in its usual form. */
    private static final Pattern EXIT_CODE = Pattern.compile("exit code \\d+");

    /** The start of a compiler's error. */
    private static final Pattern SOURCE_LINE =
            Pattern.compile("(?:e: )?([\\w./\\\\$-]+\\.(?:java|kt|groovy|scala)):[ \\[(]*(\\d+)");

    /** The start of Maven's error, as {@code maven-jar-plugin:3.5.0:jar (default-jar)}. */
    private static final Pattern PLUGIN = Pattern.compile("([\\w.-]+):[\\w.-]+:[\\w-]+ \\(");

    /** How a test ended. Disabled and aborted tests are skipped. */
    public enum Status {
        PASSED,
        /** The test passed when the build ran it again, which overrides its failures. */
        RETRIED,
        FAILED,
        SKIPPED
    }

    /**
     * One test's result.
     *
     * @param module the folder of its module
     * @param className binary name of its class
     * @param name starts with the method's name, such as {@code adds(int)[2]}; anything else for a whole class
     * @param message why it failed or was skipped; may be empty. A stack trace follows if the stack or heap was full
     * @param stopped whether it stands for one of the {@link HungJvms}, whose threads are in the message
     */
    public record Outcome(Path module, String className, String name, Status status, String message, boolean stopped) {

        /** A result that the build has reported. */
        public Outcome(Path module, String className, String name, Status status, String message) {
            this(module, className, name, status, message, false);
        }

        /** The first line of its message, without the line break with which AssertJ and Mockito begin theirs. */
        public String firstLine() {
            return message.replaceFirst(":\\s+", ": ")
                    .strip()
                    .lines()
                    .findFirst()
                    .orElse("");
        }

        /** The class of its exception, which is all that a report may say about a failure. */
        public Optional<String> reason() {
            Matcher exception = EXCEPTION.matcher(firstLine());
            return exception.lookingAt() ? Optional.of(exception.group(1)) : Optional.empty();
        }

        /** Its {@link #reason}, and where to find the rest. */
        public String description() {
            return reason().orElse("an error") + "; see its message in the log";
        }
    }

    /**
     * Why a module has no complete results.
     *
     * @param output what the build said about it
     * @param inTests true if a test JVM broke down, and false if another step of the build failed
     */
    public record Failure(String output, boolean inTests) {

        /** For reports: the source line, plugin or exception that the output names, or else the agent's error. */
        public String reason() {
            Matcher source = SOURCE_LINE.matcher(output);
            Matcher plugin = PLUGIN.matcher(output);
            if (source.lookingAt()) {
                return "it has an error at " + source.group(1) + ":" + source.group(2) + "; "
                        + FailureReason.SEE_OUTPUT;
            } else if (plugin.lookingAt()) {
                return plugin.group(1) + " failed; " + FailureReason.SEE_OUTPUT;
            }
            Matcher exit = EXIT_CODE.matcher(output);
            return exit.lookingAt()
                    ? exit.group() + "; " + FailureReason.SEE_OUTPUT
                    : FailureReason.of(List.of(output));
        }
    }

    /** How the tests of all modules ended. */
    public List<Outcome> outcomes() {
        return tests.outcomes();
    }

    /** The modules without a failure. */
    public List<BuiltModule> finished() {
        return modules.stream()
                .filter(module -> !failures.containsKey(module.name()))
                .toList();
    }

    /** The modules in the user's folder that were compiled. */
    List<BuiltModule> built() {
        return modules.stream()
                .filter(module -> module.selected()
                        && (!failures.containsKey(module.name())
                                || failures.get(module.name()).inTests()))
                .toList();
    }

    /**
     * The libraries of each module, without the project's own code below a folder. Build servers keep Maven's and
     * Gradle's downloads in that folder too.
     */
    Map<String, List<Jar>> libraries(Path root) {
        Predicate<Jar> library = jar -> !jar.file().startsWith(root)
                || DOWNLOAD.matcher(FileTree.withSlashes(jar.file())).matches();
        return modules.stream()
                .collect(Collectors.toMap(
                        BuiltModule::name,
                        module -> module.classPaths().tests().stream()
                                .filter(library)
                                .toList()));
    }

    /** The folders of the modules with these names. */
    public List<Path> folders(Collection<String> names) {
        return modules.stream()
                .filter(module -> names.contains(module.name()))
                .map(BuiltModule::folder)
                .toList();
    }

    /** The length of the path at which the build ran, in characters. */
    public int pathLength() {
        return modules.stream()
                .filter(BuiltModule::selected)
                .mapToInt(module ->
                        module.folder().toString().length() - module.name().length())
                .max()
                .orElse(0);
    }

    /** Joins this run with one that has started over, and got further. */
    public BuildResult continuedBy(BuildResult later) throws IOException {
        return new BuildResult(
                later.modules, later.unreached, tests.continuedBy(later.tests), later.failures, adjustments, log);
    }

    /** Why the build may not have run all tests; empty if it ran to its end. */
    public Optional<String> breakdown() {
        return failures.values().stream().findFirst().map(Failure::reason);
    }

    /** Says how this run differed from the user's own, and where its log is. */
    public String troubleshooting() {
        return adjustments.has(Adjustments.Kind.IN_PLACE)
                ? "Postage added its agent to the tests of your build, whose log has the details."
                : adjustments.differences() + " " + log.whereabouts();
    }

    /** Reads the main code of each module, by its name. The build's commit must be checked out. */
    public Map<String, List<CompiledClass>> mainCode() throws IOException {
        Map<String, List<CompiledClass>> classes = new TreeMap<>();
        for (BuiltModule module : modules()) {
            classes.put(module.name(), module.folders().classes(false));
        }
        return classes;
    }

    /** Reads the main code and the tests of all modules, under the same condition. */
    public List<CompiledClass> allClasses() throws IOException {
        List<CompiledClass> classes = new ArrayList<>();
        for (BuiltModule module : modules) {
            classes.addAll(module.folders().classes(false));
            classes.addAll(module.folders().classes(true));
        }
        return classes;
    }

    /** Reads the data mappings in the main resources of all modules. */
    public DataMappings mappings() throws IOException {
        List<ResourceFile> files = new ArrayList<>();
        for (BuiltModule module : modules) {
            files.addAll(module.folders().dataMappings());
        }
        return DataMappings.in(files);
    }
}
