package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.cost.code.classes.CompiledClass;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one run of a build reported. Modules go by their names, and no text contains a secret.
 *
 * @param modules the modules that the run built, or tried to
 * @param unreached the modules whose tests were skipped, because the change cannot reach them
 * @param outcomes one for each invocation of a test, and for each class that failed or was skipped as a whole
 * @param counts the folder of each module's counts files, if it has any
 * @param failures the modules that were not built and tested to the end, starting with the first that failed
 */
public record BuildResult(
        List<BuiltModule> modules,
        List<String> unreached,
        List<Outcome> outcomes,
        Map<String, Path> counts,
        Map<String, Failure> failures,
        Adjustments adjustments,
        BuildLog log) {

    /** How a test ended. Disabled and aborted tests are skipped. */
    public enum Status {
        PASSED,
        /** It passed when the build ran it again, which overrides its failures. */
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
     */
    public record Outcome(Path module, String className, String name, Status status, String message) {}

    /**
     * Why a module has no complete results.
     *
     * @param inTests true if a test JVM broke down, and false if another step of the build failed
     */
    public record Failure(String reason, boolean inTests) {}

    /** The modules without a failure. */
    public List<BuiltModule> finished() {
        return modules.stream()
                .filter(module -> !failures.containsKey(module.name()))
                .toList();
    }

    /** The folders of the modules with these names. */
    public List<Path> folders(Collection<String> names) {
        return modules.stream()
                .filter(module -> names.contains(module.name()))
                .map(BuiltModule::folder)
                .toList();
    }

    /** Why the build may not have run all tests; empty if it ran to its end. */
    public Optional<String> breakdown() {
        return failures.values().stream().findFirst().map(Failure::reason);
    }

    /** Says how this run differed from the user's own, and where its log is. */
    public String troubleshooting() {
        return adjustments.differences() + " " + log.whereabouts();
    }

    /** Reads the main code of each module, by its name. The build's commit must be checked out. */
    public Map<String, List<CompiledClass>> mainCode() throws IOException {
        Map<String, List<CompiledClass>> classes = new TreeMap<>();
        for (BuiltModule module : modules()) {
            classes.put(module.name(), module.folders().classes(false));
        }
        return classes;
    }

    /** Whether a JVM has reserved a counts file, and never finished it. */
    public boolean lostCounts() throws IOException {
        for (Path folder : counts.values()) {
            if (!FileTree.files(folder, "*.counts.owner").isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Those of the {@link #counts} folders into which a JVM has written its file. */
    public Map<String, Path> writtenCounts() throws IOException {
        Map<String, Path> written = new HashMap<>();
        for (Map.Entry<String, Path> folder : counts.entrySet()) {
            if (!FileTree.files(folder.getValue(), "*.counts").isEmpty()) {
                written.put(folder.getKey(), folder.getValue());
            }
        }
        return written;
    }
}
