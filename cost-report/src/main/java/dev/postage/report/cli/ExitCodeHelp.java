package dev.postage.report.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Adds the list of exit codes to the help of each subcommand. */
final class ExitCodeHelp {
    private static final String FAILED = "1:something failed: a program, a broker, the agent, or a file";
    private static final String WRONG = "2:wrong usage";
    private static final String UNCLEAR = "4:numbers are not exact, not comparable, or vary too much to tell";

    private ExitCodeHelp() {}

    /** Adds the lists to the commands of this one. */
    static void add(CommandLine line) {
        for (String judging : List.of("bench-code", "count", "report", "merge")) {
            describe(
                    line.getSubcommands().get(judging),
                    "0:every limit holds",
                    FAILED,
                    WRONG,
                    "3:a limit is broken",
                    UNCLEAR,
                    "5:nothing grew and something shrank, with --ratchet");
        }
        for (String writing : List.of("flame", "profile", "bench")) {
            describe(line.getSubcommands().get(writing), "0:the result is written", FAILED, WRONG);
        }
        describe(line.getSubcommands().get("init"), "0:postage.yaml is written", FAILED, WRONG, UNCLEAR);
    }

    private static void describe(CommandLine command, String... codes) {
        command.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(UsageMessageSpec.keyValuesMap(codes));
    }
}
