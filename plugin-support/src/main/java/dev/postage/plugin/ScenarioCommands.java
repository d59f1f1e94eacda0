package dev.postage.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a plugin can do with the scenarios of one project. Each method throws {@link PostageException} if the command cannot be
 * run, or if the configuration file that the user named is missing.
 *
 * @param command runs in the project's directory
 * @param options the plugin's options in this project
 * @param classPath the class path of the project's tests, as {@code java -cp} takes it
 * @param toolchain the home of the project's JDK, if it has a toolchain
 */
public record ScenarioCommands(
        PostageCommand command, PluginOptions options, String classPath, Optional<Path> toolchain) {
    private static final String SELF_CONTAINED = "self-contained ";
    private static final String EXTERNAL = "external ";

    /**
     * Measures the scenarios, if there are any, and checks their limits.
     *
     * @param results the folder that receives {@code scenarios.json}
     * @param saveCommand what the user types to save a baseline
     * @param acceptCommand what the user types to accept a cost
     */
    public CommandResult check(Path results, String saveCommand, String acceptCommand) throws PostageException {
        if (!options.hasScenarios()) {
            if (options.usesBaseline()) {
                warn("No baseline is checked, because this module has no postage.yaml."
                        + " Tests with @MessageCost use their own baselines in src/test/postage.");
            }
            return CommandResult.PASSED;
        }
        List<String> arguments = new ArrayList<>(
                List.of("--json", create(results).resolve("scenarios.json").toString()));
        options.baseline().ifPresent(name -> arguments.addAll(List.of("--baseline", name)));
        if (!options.usesBaseline()) {
            warn("No baseline found, so growth is not checked. Save one with " + saveCommand);
        }
        CommandResult result = measure("check", arguments, PostageCommand.NO_JOB_SUMMARY);
        return options.usesBaseline() ? result.advising("If that is intended, run '" + acceptCommand + "'. ") : result;
    }

    /** Measures the scenarios and saves their costs. A broken limit is only a warning, provided the baseline was saved. */
    public void saveBaseline() throws PostageException {
        if (!options.hasScenarios()) {
            command.log()
                    .info()
                    .accept("No postage.yaml found. To update the baselines of @MessageCost tests, run them with"
                            + " -Dpostage.cost=save-baseline");
            return;
        }
        Path file = options.baselineFile();
        long modified = file.toFile().lastModified();
        CommandResult outcome = measure("check", List.of("--save-baseline", options.baselineName()), Map.of());
        if (outcome.exitCode() == CommandResult.LIMIT_BROKEN && file.toFile().lastModified() != modified) {
            warn("The baseline was saved, but a limit in postage.yaml is exceeded. Raise it, or the next check"
                    + " will fail.");
        } else {
            outcome.require();
        }
    }

    /** Measures the scenarios, and records the causes of broken limits on growth as intended. */
    public void accept() throws PostageException {
        if (!options.hasScenarios()) {
            command.log()
                    .info()
                    .accept("No postage.yaml found. To accept the costs of @MessageCost tests,"
                            + " run them with -Dpostage.cost=accept");
            return;
        }
        measure("check", List.of("--accept", "--baseline", options.baselineName()), Map.of())
                .require();
    }

    /**
     * Writes a flame graph into {@code results} if this project has the scenario.
     *
     * @return the names of all scenarios of this project
     */
    public List<String> flame(String scenario, Path results) throws PostageException {
        List<String> names = list().stream()
                .map(line -> line.substring(line.indexOf(' ') + 1))
                .toList();
        if (names.contains(scenario)) {
            Path page = create(results).resolve(scenario.replaceAll("[^A-Za-z0-9._-]", "_") + ".html");
            measure("flame", List.of(scenario, "-o", page.toString()), Map.of()).require();
        }
        return names;
    }

    /** Whether the costs depend only on the configuration file, the class path and the JDK, as far as that file shows. */
    public boolean areSelfContained() throws PostageException {
        return list().stream().allMatch(line -> line.startsWith(SELF_CONTAINED));
    }

    private List<String> list() throws PostageException {
        if (!Files.isRegularFile(options.configFile())) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        CommandResult outcome = command.run(withSource("list-scenarios"), Map.of(), lines::add);
        outcome.require(String.join("\n", lines));
        // the JVM may print warnings of its own
        lines.removeIf(line -> !line.startsWith(SELF_CONTAINED) && !line.startsWith(EXTERNAL));
        return List.copyOf(lines);
    }

    private CommandResult measure(String subcommand, List<String> arguments, Map<String, String> overrides)
            throws PostageException {
        List<String> all = withSource(subcommand);
        all.addAll(options.arguments());
        all.addAll(arguments);
        Map<String, String> environment = new HashMap<>(overrides);
        environment.putAll(MeasuredJdk.environment(toolchain, command.log()));
        return command.run(all, environment);
    }

    private List<String> withSource(String subcommand) {
        return new ArrayList<>(
                List.of(subcommand, "--config", options.configFile().toString(), "--class-path", classPath));
    }

    private void warn(String message) {
        command.log().warning().accept(message);
    }

    static Path create(Path folder) throws PostageException {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw new PostageException("Could not create the folder " + folder + ": " + e, e);
        }
    }
}
