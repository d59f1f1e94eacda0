package dev.postage.plugin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of a plugin in one project.
 *
 * @param directory the project's directory
 * @param config the configuration file, if the user named one
 * @param baseline the name of the baseline, if the user gave one
 * @param arguments extra arguments for the command
 */
public record PluginOptions(Path directory, Optional<Path> config, Optional<String> baseline, List<String> arguments) {
    public PluginOptions {
        arguments = List.copyOf(arguments);
    }

    /** The configuration file, which may not exist. */
    public Path configFile() {
        return directory.resolve(config.orElse(Path.of("postage.yaml")));
    }

    /** The folder with the baselines of the scenarios, which may not exist. */
    public Path baselineFolder() {
        return configFile().resolveSibling("baselines");
    }

    String baselineName() {
        return baseline.orElse("main");
    }

    Path baselineFile() {
        return baselineFolder().resolve(baselineName() + ".txt");
    }

    /**
     * Whether a baseline is used. A baseline that the user named is always used, so that a missing one stops the check.
     */
    boolean usesBaseline() {
        return baseline.isPresent() || hasFile(baselineFolder(), ".txt");
    }

    /** Whether the folder exists, and has a file with this ending. */
    static boolean hasFile(Path folder, String ending) {
        String[] names = folder.toFile().list((parent, name) -> name.endsWith(ending));
        return names != null && names.length > 0;
    }

    /**
     * Whether the project has scenarios.
     *
     * @throws PostageException if the user named a configuration file that does not exist
     */
    public boolean hasScenarios() throws PostageException {
        boolean exists = Files.isRegularFile(configFile());
        if (!exists && config.isPresent()) {
            throw new PostageException("The option postage.config names " + configFile() + ", which does not exist.");
        }
        return exists;
    }
}
