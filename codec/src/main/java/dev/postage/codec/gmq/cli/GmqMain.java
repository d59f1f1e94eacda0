package dev.postage.codec.gmq.cli;

import dev.postage.codec.gmq.idl.IdlException;
import dev.postage.codec.input.TextInput;
import dev.postage.codec.input.UserLocale;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The entry point of {@code postage gmq}, which dispatches to a subcommand. Exits with 0 on success, 1 for invalid
 * input and 2 for a usage error.
 */
public final class GmqMain {
    static final int OK = 0;
    static final int MALFORMED = 1;
    static final int USAGE = 2;

    private static final Map<String, Command> COMMANDS = new TreeMap<>(Map.of(
            "check", new CheckCommand(),
            "decode", new DecodeCommand(),
            "encode", new EncodeCommand(),
            "frames", new FramesCommand(),
            "generate", new GenerateCommand()));

    private static final Set<String> HELP = Set.of("--help", "-h");

    private GmqMain() {}

    public static void main(String[] arguments) {
        // buffered, because there may be many lines, and UTF-8 wherever it runs
        PrintStream out = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)), false, StandardCharsets.UTF_8);
        int code = execute(List.of(arguments), TextInput::utf8, out, System.err);
        // a stream that prints keeps its errors to itself
        if (out.checkError()) {
            System.err.println(
                    "gmq: could not write the whole result to standard output. The pipe may be closed, or the disk"
                            + " may be full");
            code = MALFORMED;
        }
        System.exit(code);
    }

    /**
     * Runs one sub-command and leaves the streams open.
     *
     * @param arguments the sub-command and its options
     * @param texts opens schemas and other text
     * @return the exit code: 0 for success, 1 for invalid bytes or values, 2 for an invalid command line
     */
    public static int execute(List<String> arguments, TextInput.Opener texts, PrintStream out, PrintStream err) {
        if (arguments.stream().limit(1).anyMatch("help"::equals)
                || arguments.stream().limit(2).anyMatch(HELP::contains)) {
            out.println("usage:");
            COMMANDS.values().forEach(command -> out.println("  postage gmq " + command.usage()));
            out.println("exit code: 0 success, 1 invalid bytes or values, 2 invalid command line");
            return OK;
        }
        if (arguments.isEmpty() || !COMMANDS.containsKey(arguments.get(0))) {
            err.println("gmq: " + (arguments.isEmpty() ? "no command given" : "unknown command " + arguments.get(0))
                    + ". Use one of " + String.join(", ", COMMANDS.keySet()) + ":");
            COMMANDS.values().forEach(command -> err.println("  postage gmq " + command.usage()));
            return USAGE;
        }
        Command command = COMMANDS.get(arguments.get(0));
        Optional<String> loss = UserLocale.loss(arguments);
        if (loss.isPresent()) {
            err.println("gmq: " + loss.get());
            return USAGE;
        }
        try {
            return command.execute(arguments.subList(1, arguments.size()), texts, out, err);
        } catch (UsageException e) {
            err.println("gmq: " + e.getMessage() + System.lineSeparator() + "  postage gmq " + command.usage());
        } catch (IdlException e) {
            err.println(e.getMessage());
        } catch (IOException e) {
            err.println("gmq: " + e);
        }
        return USAGE;
    }
}
