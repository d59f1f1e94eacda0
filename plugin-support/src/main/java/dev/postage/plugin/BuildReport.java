package dev.postage.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects the results of several projects and merges them into one report. Not thread-safe. */
public final class BuildReport {
    private final PostageCommand command;
    private final Map<String, Path> results = new LinkedHashMap<>();

    /** Starts an empty report. */
    public BuildReport(PostageCommand command) {
        this.command = command;
    }

    /**
     * Adds the JSON results that lie directly in a folder, if it exists.
     *
     * @param owner distinguishes scenarios that have the same name; unique in the build
     * @param current accepts the files that belong to this build
     * @throws PostageException if the folder cannot be read
     */
    public void add(String owner, Path folder, Predicate<Path> current) throws PostageException {
        GeneratedFiles.RESULT.in(folder).stream()
                .filter(current)
                .forEach(file -> results.put(label(owner, file), file));
    }

    /** {@code postage merge} takes {@code LABEL=FILE}, so a label cannot contain an equals sign. */
    private static String label(String owner, Path file) {
        return (owner + ", " + file.getFileName().toString().replaceFirst("\\.json$", "")).replace('=', '_');
    }

    /** Whether no result has been added. */
    public boolean isEmpty() {
        return results.isEmpty();
    }

    /**
     * Writes the report as an HTML page. There must be at least one result.
     *
     * @throws PostageException if the page could not be written
     */
    public void writePage(Path page) throws PostageException {
        ScenarioCommands.create(page.getParent());
        deletePage(page);
        // the exit code is the verdict on the results, which their own goals, tasks and tests have already acted on
        merge(List.of("-o", page.toString()), PostageCommand.NO_JOB_SUMMARY);
        if (!Files.isRegularFile(page)) {
            throw new PostageException("Could not write the report " + page + ". See the output above.");
        }
        command.log().info().accept("Wrote " + page);
    }

    /**
     * Deletes the page of an earlier build, if there is one.
     *
     * @throws PostageException if it cannot be deleted
     */
    public static void deletePage(Path page) throws PostageException {
        try {
            Files.deleteIfExists(page);
        } catch (IOException e) {
            throw new PostageException("Could not delete the old report " + page + ": " + e, e);
        }
    }

    /**
     * Appends the results to the job summary, if the build runs in GitHub Actions.
     *
     * @throws PostageException if the command cannot be run
     */
    public void addToJobSummary() throws PostageException {
        if (!isEmpty()
                && !System.getenv().getOrDefault(PostageCommand.JOB_SUMMARY, "").isEmpty()) {
            merge(List.of(), Map.of());
        }
    }

    private void merge(List<String> options, Map<String, String> overrides) throws PostageException {
        List<String> arguments = new ArrayList<>(List.of("merge", "--quiet"));
        arguments.addAll(options);
        results.forEach((label, file) -> arguments.add(label + "=" + file));
        command.run(arguments, overrides);
    }
}
