package dev.postage.plugin;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of a plugin for checking or saving the costs of one project's tests.
 *
 * @param directory the project's directory
 * @param baseline the name of the baseline, if the user gave one
 * @param strict whether small growth fails too; empty to do as the baseline says
 * @param arguments extra arguments for {@code postage read}
 */
public record SuiteOptions(
        Path directory, Optional<String> baseline, Optional<Boolean> strict, List<String> arguments) {
    public SuiteOptions {
        arguments = List.copyOf(arguments);
    }

    String baselineName() {
        return baseline.orElse("main");
    }

    /**
     * Whether a baseline is used. A baseline that the user named is always used, so that a missing one fails the check.
     */
    boolean usesBaseline() {
        return baseline.isPresent() || PluginOptions.hasFile(directory.resolve("baselines"), ".tests");
    }

    /** The arguments that limit growth. Saving needs them, to rewrite the entries that break them. */
    List<String> growthLimits() {
        return arguments.stream()
                .filter(argument -> argument.matches(".*:.*<=\\s*\\+.*"))
                .map(limit -> limit.startsWith("--limit=") ? limit : "--limit=" + limit)
                .toList();
    }
}
