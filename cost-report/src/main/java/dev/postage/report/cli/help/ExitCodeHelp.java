package dev.postage.report.cli.help;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Adds the list of exit codes to the help of each subcommand. */
public final class ExitCodeHelp {
    private static final String FAILED =
            "1:a program, a broker or the agent failed, or a file could not be read or written";
    private static final String WRONG = "2:invalid usage";
    private static final String UNCLEAR =
            "4:no verdict: something could not be checked, and the report says what to do";

    private ExitCodeHelp() {}

    /** Adds the lists to the commands of this one. */
    public static void add(CommandLine line) {
        for (String judging : List.of("check", "count", "report", "merge")) {
            describe(
                    line,
                    judging,
                    "0:all limits are met",
                    FAILED,
                    WRONG,
                    "3:a limit is broken",
                    UNCLEAR,
                    "5:with --ratchet, a cost fell and none grew");
        }
        for (String writing : List.of("flame", "profile", "bench")) {
            describe(line, writing, "0:the result was written", FAILED, WRONG);
        }
        describe(
                line,
                "compare",
                "0:all limits are met",
                "1:Git, the build or a test failed",
                WRONG,
                "3:a limit is broken",
                "4:no verdict, or too little was checked");
        describe(line, "init", "0:postage.yaml was written", FAILED, WRONG, UNCLEAR);
    }

    private static void describe(CommandLine line, String name, String... codes) {
        CommandLine command = line.getSubcommands().get(name);
        if (command == null) {
            return;
        }
        command.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(UsageMessageSpec.keyValuesMap(codes));
    }
}
