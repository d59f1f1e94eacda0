package dev.postage.report.cli;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.LocaleCheck;
import dev.postage.report.document.DocumentException;
import dev.postage.report.files.Spelling;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints why a command failed and maps the exception to an exit code. */
final class FailureHandler implements IParameterExceptionHandler, IExecutionExceptionHandler {
    /** The exit code after Ctrl-C. */
    private static final int INTERRUPTED = 128 + 2;

    private final Console console;
    private final PrintStream err;

    FailureHandler(Console console) {
        this.console = console;
        this.err = console.err();
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        Optional<String> unknown = Typos.unknownOption(command);
        if (failure instanceof UnmatchedArgumentException unmatched && isCommand(unmatched)) {
            console.note(Typos.unknownCommand(unmatched.getUnmatched().getFirst(), commands(command)));
        } else if (unknown.isPresent()) {
            // its value would otherwise be blamed, as an argument that nobody asked for
            String message = Typos.message(unknown.get(), options(command));
            boolean typo = Spelling.nearest(unknown.get(), options(command)).isPresent();
            console.note(typo ? message : secrets(command, arguments).hideIn(message));
        } else if (failure.getArgSpec() != null
                && failure.getArgSpec().isPositional()
                && options(command).contains("--scenario")) {
            console.note(secrets(command, arguments)
                    .hideIn("'" + failure.getValue()
                            + "' is not a number of messages. To select a scenario, use --scenario NAME"));
        } else {
            console.note(secrets(command, arguments).hideIn(failure.getMessage()));
            if (failure instanceof UnmatchedArgumentException) {
                Stream.of(command.getCommandSpec().usageMessage().customSynopsis())
                        .forEach(synopsis -> err.println("Usage: " + synopsis.strip()));
            }
        }
        return wrongUsage(command);
    }

    /** Words that Postage does not understand may have been meant for the program. */
    private Secrets secrets(CommandLine command, String[] arguments) {
        Secrets secrets = Secrets.inCommandLine(List.of(arguments), console.directory());
        if (Typos.unknownOption(command).isPresent()) {
            secrets.addArguments(command.getUnmatchedArguments());
        }
        return secrets;
    }

    private int wrongUsage(CommandLine command) {
        err.println("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.WRONG_USAGE.code();
    }

    /** The names of the commands that are not hidden. */
    static String commands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static boolean isCommand(UnmatchedArgumentException failure) {
        return !failure.getCommandLine().getSubcommands().isEmpty()
                && !failure.getUnmatched().getFirst().startsWith("-");
    }

    /** The long names of the options that are not hidden. */
    static Set<String> options(CommandLine command) {
        Set<String> options = new TreeSet<>();
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden()) {
                options.add(option.longestName());
                if (option.negatable()) {
                    options.add(option.longestName().replaceFirst("^--", "--no-"));
                }
            }
        }
        return options;
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult arguments) {
        Optional<OutOfMemoryError> exhausted = MemoryGuard.causeOf(failure);
        if (exhausted.isPresent() && !(failure instanceof IOException)) {
            // another thread's error, which a future has wrapped
            throw exhausted.get();
        }
        if (failure instanceof InterruptedException) {
            // a signal is ending the process, and either of two threads may set the exit code
            return INTERRUPTED;
        }
        if (failure instanceof UsageException
                || failure instanceof DocumentException
                || failure instanceof LimitException) {
            console.note(Secrets.inCommandLine(arguments.originalArgs(), console.directory())
                    .hideIn(failure.getMessage()));
            return wrongUsage(command);
        }
        if (failure instanceof ConfigurationException) {
            console.note(failure.getMessage());
            return ExitCode.WRONG_USAGE.code();
        }
        if (failure instanceof InvalidPathException path) {
            console.note(LocaleCheck.explained(path, LocaleCheck.encoding()));
            return ExitCode.WRONG_USAGE.code();
        }
        if (failure instanceof LaunchException launch) {
            console.note(launch.getMessage());
            Console.quote(err, launch.lastLines());
            return (launch.isNotComparable() ? ExitCode.NOT_COMPARABLE : ExitCode.FAILED).code();
        }
        if (failure instanceof IOException) {
            console.note(sentence(failure));
        } else {
            console.note("this is a bug in Postage. Please report it and include the lines below");
            failure.printStackTrace(err);
        }
        return ExitCode.FAILED.code();
    }

    /** The message of a file system error is often just the file name, so this adds the kind of error. */
    private static String sentence(Exception failure) {
        if (failure instanceof NoSuchFileException missing
                && missing.getFile() != null
                && missing.getFile().equals(missing.getMessage())) {
            return "there is no file " + missing.getFile() + "." + Spelling.hint(Path.of(missing.getFile()));
        }
        return failure instanceof java.nio.file.FileSystemException
                ? failure.getClass().getSimpleName().replace("Exception", "") + ": " + failure.getMessage()
                : failure.getMessage();
    }
}
