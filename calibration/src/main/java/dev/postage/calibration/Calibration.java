package dev.postage.calibration;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The steps of the calibration. The script {@code calibration/fit} builds and runs them. */
@Command(
        name = "calibration/fit",
        description = "Runs one step of the calibration. Without a step, the script runs them all.",
        subcommands = {CountCommand.class, TimeCommand.class, FitCommand.class, PageCommand.class})
public final class Calibration {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    private Calibration() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Calibration()).execute(arguments));
    }
}
