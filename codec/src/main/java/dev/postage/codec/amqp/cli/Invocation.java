package dev.postage.codec.amqp.cli;

import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.input.HexInput;
import dev.postage.codec.input.TextInput;
import dev.postage.codec.input.TextOutput;
import dev.postage.codec.input.UserLocale;
import dev.postage.codec.json.JsonException;
import dev.postage.codec.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** One command with its options: reads the input, asks the command for each message, prints the answers. */
final class Invocation {
    private static final Set<String> COMMON = Set.of("--json", "--hex-lines");
    /** How many octets {@code xxd -p} writes on a line. */
    private static final int LINE_OF_XXD = 30;

    private final Arguments arguments;
    private final Command command;
    private int exitCode = Main.OK;

    private Invocation(Arguments arguments, Command command) {
        this.arguments = arguments;
        this.command = command;
    }

    /** The invocation a command line stands for. */
    static Invocation of(String[] words) throws UsageException {
        return switch (words[0]) {
            case "inspect" -> {
                Arguments given = parse(words, Set.of("--value"), Set.of());
                yield new Invocation(given, new InspectCommand(given.has("--value"), !given.has("--json")));
            }
            case "reemit" -> {
                Arguments given = parse(
                        words,
                        Set.of("--redelivered", "--stored"),
                        Set.of("--exchange", "--routing-key", "--delivery-count"));
                yield new Invocation(given, ReemitCommand.of(given));
            }
            case "convert" -> {
                Arguments given =
                        parse(words, Set.of("--stored"), Set.of("--from", "--to", "--exchange", "--routing-key"));
                yield new Invocation(given, ConvertCommand.of(given));
            }
            case "checksum" -> {
                Arguments given = parse(words, Set.of("--verify"), Set.of("--add"));
                yield new Invocation(given, ChecksumCommand.of(given));
            }
            case "store" -> new Invocation(parse(words, Set.of(), Set.of()), new StoreCommand());
            case "load" -> new Invocation(parse(words, Set.of(), Set.of()), new LoadCommand());
            default ->
                throw new UsageException("unknown command " + words[0]
                        + ". Use inspect, reemit, convert, checksum, store or load, or see 'postage amqp help'");
        };
    }

    private static Arguments parse(String[] words, Set<String> flags, Set<String> valued) throws UsageException {
        Set<String> all = new java.util.TreeSet<>(COMMON);
        all.addAll(flags);
        return new Arguments(words, 1, all, valued);
    }

    /** Answers for all messages, and returns the exit code. */
    int run(TextInput.Opener texts, InputStream standardInput, PrintStream out) throws IOException, UsageException {
        try (InputStream in = arguments.file().isEmpty()
                ? new ByteArrayInputStream(standardInput.readAllBytes())
                : Files.newInputStream(path(arguments.file()))) {
            if (arguments.has("--hex-lines") || command.readsText()) {
                lines(texts.open(in), out);
            } else {
                answer(in.readAllBytes(), out);
            }
        }
        return exitCode;
    }

    private static Path path(String file) throws UsageException {
        try {
            return UserLocale.path(file);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private void lines(TextInput text, PrintStream out) throws IOException {
        HexInput hex = new HexInput(text);
        boolean any = false;
        boolean more = true;
        while (more) {
            try {
                Optional<byte[]> input = command.readsText() ? line(text) : hex.next();
                input.ifPresent(octets -> answer(octets, out));
                more = input.isPresent();
                any |= more;
            } catch (CodecException e) {
                print(JsonResults.wrong(e), out);
                any = true;
            }
        }
        if (!any && hex.passed()) {
            // such as that of a variable that is not set
            answer(new byte[0], out);
        }
    }

    /** The next line that has something on it. */
    private static Optional<byte[]> line(TextInput text) throws IOException, CodecException {
        Optional<String> line = text.line();
        while (line.isPresent() && line.get().isBlank()) {
            line = text.line();
        }
        return line.map(words -> words.strip().getBytes(StandardCharsets.UTF_8));
    }

    private void answer(byte[] input, PrintStream out) {
        JsonObject answer;
        try {
            answer = command.answer(input);
        } catch (CodecException e) {
            answer = JsonResults.wrong(command.readsText() ? e : withCause(e, input));
        } catch (JsonException e) {
            answer = JsonResults.wrong(e);
        }
        print(answer, out);
    }

    /** Names the usual reason why the octets are no message, where their form shows it. */
    private CodecException withCause(CodecException e, byte[] input) {
        if (arguments.has("--hex-lines")) {
            return input.length == LINE_OF_XXD
                    ? new CodecException(
                            e.offset(),
                            e.expected() + " (if xxd -p wrote this, join its lines: tr -d '\\n')",
                            e.found())
                    : e;
        }
        // no message is printable, for each begins with a zero
        return new String(input, StandardCharsets.ISO_8859_1).matches("(\u00ef\u00bb\u00bf)?[ -~\\s]+")
                ? new CodecException(0, "a binary message (for hex input, add --hex-lines)", "text")
                : e;
    }

    private void print(JsonObject answer, PrintStream out) {
        boolean right = JsonResults.isRight(answer);
        int code = command.exitCode(answer, arguments.has("--json"));
        if (code != Main.OK && exitCode != Main.BAD_MESSAGE) {
            exitCode = code;
        }
        if (arguments.has("--json")) {
            TextOutput.print(out, answer.toString());
        } else {
            TextOutput.print(out, right ? command.plain(answer) : JsonResults.plainError(answer));
        }
    }
}
