package dev.postage.report.cli;

import dev.postage.report.cli.help.BriefHelp;
import dev.postage.report.cli.help.CommandListHelp;
import dev.postage.report.cli.help.ExitCodeHelp;
import dev.postage.report.cli.help.MetricHelp;
import dev.postage.report.cli.options.Converters;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The top-level command, which dispatches to the subcommands. */
@Command(
        name = "postage",
        description = {
            "Counts the instructions, objects and bytes that each message costs on the JVM.",
            "After a command, -h shows its usual options, and --help all of them."
        },
        mixinStandardHelpOptions = true,
        versionProvider = Postage.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "Examples:%n",
        footer = {"  postage compare", "  postage count -- -cp app.jar com.example.Import {n}"})
final class Postage implements Runnable {
    @Spec
    private CommandSpec spec;

    /**
     * Runs a command line and ends whatever it started.
     *
     * @return the exit code
     */
    static int execute(Console console, Cleanup cleanup, String... arguments) {
        int code = MemoryGuard.run(console, () -> executed(console, cleanup, arguments));
        console.summary().print(console.hasLostOutput() ? ExitCode.FAILED.code() : code);
        if (!console.hasLostOutput()) {
            return code;
        }
        console.note("could not write the whole result to standard output. Check that the disk is not full");
        return ExitCode.FAILED.code();
    }

    private static int executed(Console console, Cleanup cleanup, String... arguments) {
        try (cleanup) {
            for (DelegatedCommand command : DelegatedCommand.values()) {
                if (arguments.length > 0 && arguments[0].equals(command.word())) {
                    return command.run(List.of(arguments).subList(1, arguments.length), console, cleanup);
                }
            }
            return commandLine(console, cleanup, arguments).execute(arguments);
        } catch (DelegatedCommand.OutputFailed _) {
            // the caller decides whether that is a failure
            return ExitCode.WITHIN_LIMITS.code();
        }
    }

    /** Has only the subcommand that the arguments name, if any, because picocli takes long to read the options of all. */
    static CommandLine commandLine(Console console, Cleanup cleanup, String... arguments) {
        CommandLine line = new CommandLine(new Postage());
        List<Object> all = subcommands(console, cleanup);
        Optional<Object> named = all.stream()
                .filter(command -> arguments.length > 0 && isCalled(command, arguments[0]))
                .findFirst()
                // it passes its arguments on to another subcommand
                .filter(command -> !(command instanceof ReportCommand));
        named.map(List::of).orElse(all).forEach(line::addSubcommand);
        if (named.isEmpty()) {
            for (DelegatedCommand command : DelegatedCommand.values()) {
                line.addSubcommand(command.word(), command.listed());
            }
        }
        return configured(line, console);
    }

    private static boolean isCalled(Object command, String word) {
        Command declared = command.getClass().getAnnotation(Command.class);
        return declared.name().equals(word) || List.of(declared.aliases()).contains(word);
    }

    private static List<Object> subcommands(Console console, Cleanup cleanup) {
        return List.of(
                new CompareCommand(console, cleanup),
                new CountCommand(console, cleanup),
                new CheckCommand(console, cleanup),
                new InitCommand(console, cleanup),
                new FlameCommand(console, cleanup),
                new ReportCommand(console),
                new ReadCommand(console),
                new TopCommand(console),
                new SnapshotCommand(console),
                new BenchCommand(console, cleanup),
                new ProfileCommand(console, cleanup),
                new UpgradeCommand(console, cleanup),
                new MergeCommand(console),
                new ListScenariosCommand(console),
                new TestMethodCommand(console, cleanup, System.in));
    }

    private static CommandLine configured(CommandLine line, Console console) {
        CommandListHelp.add(line);
        MetricHelp.add(line);
        ExitCodeHelp.add(line);
        BriefHelp.add(line);
        Converters.register(line);
        FailureHandler failures = new FailureHandler(console);
        return line.setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8))
                .setColorScheme(CommandLine.Help.defaultColorScheme(
                        console.coloured(console.out()) ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF))
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures);
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "no command given: use compare for a branch, count for a program, or check for a postage.yaml");
    }

    /** Reads the version that Maven recorded in the jar. */
    static final class Version implements IVersionProvider {
        private static final String FILE = "/META-INF/maven/dev.postage/postage-cost-report/pom.properties";

        @Override
        public String[] getVersion() throws IOException {
            Properties packed = new Properties();
            try (InputStream in = Postage.class.getResourceAsStream(FILE)) {
                if (in != null) {
                    packed.load(in);
                }
            }
            return new String[] {"postage " + packed.getProperty("version", "unpackaged")};
        }
    }
}
