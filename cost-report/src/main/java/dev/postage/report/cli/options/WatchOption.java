package dev.postage.report.cli.options;

import dev.postage.report.config.selection.UsageException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option that measures again after each compilation. */
public final class WatchOption {
    /** The options that belong to a single result. A baseline must not be replaced by accident. */
    private static final List<String> FOR_ONE_RUN =
            List.of("--save-baseline", "--json", "--markdown", "--ratchet", "--timed", "--no-lines", "--tests");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--watch",
            description =
                    "Measure again whenever your IDE or build has written class files, and show which lines have changed in cost. It builds nothing.")
    private boolean watch;

    /**
     * Whether the option was given.
     *
     * @throws UsageException if it is combined with an option for a single run
     */
    public boolean isSet() {
        List<String> typed = command.commandLine().getParseResult().originalArgs().stream()
                .takeWhile(word -> !word.equals("--"))
                .toList();
        for (String option : watch ? FOR_ONE_RUN : List.<String>of()) {
            if (typed.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + "="))) {
                throw new UsageException("--watch cannot be combined with " + option + ". Leave out one of them");
            }
        }
        return watch;
    }
}
