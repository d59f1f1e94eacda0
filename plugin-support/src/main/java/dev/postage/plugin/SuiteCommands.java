package dev.postage.plugin;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a plugin can do with the counts of one project's tests. Each method throws {@link PostageException} if the command cannot
 * be run.
 *
 * @param command runs in the project's directory
 * @param counts at least one folder, none of them empty
 */
public record SuiteCommands(PostageCommand command, SuiteOptions options, List<CountsFolder> counts) {
    /** The name of the result of {@link #check}. */
    public static final String RESULT = "test-suite.json";

    public SuiteCommands {
        counts = List.copyOf(counts);
    }

    /**
     * Checks the costs of the tests against their baseline and limits.
     *
     * @param results the folder that receives {@link #RESULT}
     * @param saveCommand what the user types to save a baseline
     */
    public CommandResult check(Path results, String saveCommand) throws PostageException {
        List<String> arguments = new ArrayList<>(List.of(
                "--json", ScenarioCommands.create(results).resolve(RESULT).toString()));
        options.baseline().ifPresent(name -> arguments.addAll(List.of("--baseline", name)));
        if (!options.usesBaseline()) {
            command.log()
                    .warning()
                    .accept("No baseline found for the tests, so growth is not checked. Save one with " + saveCommand);
        }
        CommandResult result = read(options.arguments(), arguments, PostageCommand.NO_JOB_SUMMARY);
        return options.usesBaseline() ? result.savedWith(saveCommand) : result;
    }

    /** Saves the costs of the tests that ran. Of the extra arguments it gets only the limits on growth, which cannot fail it. */
    public void saveBaseline() throws PostageException {
        read(options.growthLimits(), List.of("--save-baseline", options.baselineName()), Map.of())
                .require();
    }

    private CommandResult read(List<String> extra, List<String> arguments, Map<String, String> overrides)
            throws PostageException {
        List<String> all = new ArrayList<>(List.of("read", "--allow-empty"));
        options.strict().ifPresent(strict -> all.add(strict ? "--strict" : "--no-strict"));
        all.addAll(extra);
        all.addAll(arguments);
        counts.forEach(folder -> all.add(folder.path().toString()));
        return new CommandResult(command.run(all, overrides).exitCode(), "test", "");
    }
}
