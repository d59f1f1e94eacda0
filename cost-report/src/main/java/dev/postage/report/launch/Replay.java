package dev.postage.report.launch;

import dev.postage.replay.ReplayMain;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.files.Sha256;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A scenario without a main class: Postage calls a handler with recorded messages. Its program has the agent's main
 * class for that, with these values as its arguments.
 *
 * @param handler as {@code package.Class#method}
 * @param file the file or folder with the messages, as the user named it
 * @param kind a regular expression whose first group names the kind of a message
 */
public record Replay(String handler, String file, Optional<String> kind) {
    /** It is in the agent's jar, which the JVM adds to the class path. */
    public static final String MAIN_CLASS = ReplayMain.class.getName();

    private static final int MAX_KIND_LENGTH = 40;

    /** A kind is looked for in this many bytes, which bounds the time and stack that a pattern can take. */
    private static final int KIND_WINDOW_BYTES = 2_048;

    /**
     * Checks what the user has given.
     *
     * @param deliveries the delivery points, of which the only one is the handler
     * @throws IllegalArgumentException if something is missing or malformed
     */
    public static Replay of(String file, List<String> deliveries, Optional<String> kind) {
        if (deliveries.size() != 1 || !deliveries.getFirst().matches("[^@#]+#[^#(]+")) {
            throw new IllegalArgumentException(
                    "a replay needs one delivery: the method that takes a message, as in 'com.example.Orders#handle'");
        }
        kind.ifPresent(Replay::requireGroup);
        return new Replay(deliveries.getFirst(), file, kind);
    }

    private static void requireGroup(String kind) {
        try {
            if (Pattern.compile(kind).matcher("").groupCount() == 0) {
                throw new IllegalArgumentException(
                        "the pattern for the kind has no group. Put the kind in parentheses, as in 'type=(\\w+)'");
            }
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("the pattern for the kind is no regular expression: "
                    + e.getDescription() + " at character " + (e.getIndex() + 1));
        }
    }

    /** The replay that a program is; empty for any other program. */
    public static Optional<Replay> of(Program program) {
        JavaArguments java = new JavaArguments(program.words());
        List<String> arguments = java.arguments();
        if (!java.mainClass().equals(Optional.of(MAIN_CLASS)) || arguments.size() < 3) {
            return Optional.empty();
        }
        return Optional.of(new Replay(
                arguments.get(0), arguments.get(1), arguments.stream().skip(3).findFirst()));
    }

    /** The words that follow the JVM's options and class path. */
    public List<String> words() {
        List<String> words = new ArrayList<>(List.of(MAIN_CLASS, handler, file, ScenarioPlan.DELIVERIES));
        kind.ifPresent(words::add);
        return words;
    }

    /** The binary name of the handler's class. */
    public String className() {
        return handler.substring(0, handler.indexOf('#'));
    }

    /**
     * Reads the messages.
     *
     * @throws LaunchException if there are none or too many, or if they cannot be read
     */
    public List<ReplayedMessage> messages(Path directory) throws LaunchException {
        try {
            return ReplayedMessage.in(directory.resolve(file));
        } catch (NoSuchFileException | InvalidPathException _) {
            throw new LaunchException("cannot replay " + file + ": there is no such file or folder in " + directory);
        } catch (IOException e) {
            throw new LaunchException("cannot replay " + file + ": " + e.getMessage());
        }
    }

    /**
     * The kind of each message, which is the empty text if the pattern does not match; none without a pattern.
     *
     * @throws LaunchException if the pattern cannot be applied
     */
    public List<String> kinds(List<ReplayedMessage> messages) throws LaunchException {
        List<String> kinds = new ArrayList<>();
        if (kind.isEmpty()) {
            return kinds;
        }
        Matcher matcher = Pattern.compile(kind.get()).matcher("");
        for (ReplayedMessage message : messages) {
            try {
                boolean found = matcher.reset(message.text(KIND_WINDOW_BYTES)).find() && matcher.group(1) != null;
                String name = found ? matcher.group(1).replaceAll("\\p{C}", "?").strip() : "";
                kinds.add(name.substring(0, Math.min(name.length(), MAX_KIND_LENGTH)));
            } catch (StackOverflowError _) {
                throw new LaunchException("the pattern for the kind is too complex for " + message.name()
                        + ". Repeat a character class instead of a group, as in '[^;]*'");
            }
        }
        return kinds;
    }

    /**
     * The program that is really started. It reads the messages from a file in a private folder, which is written once.
     *
     * @param program with its placeholders filled in; it is returned as it is unless it is a replay
     * @throws LaunchException if the messages cannot be read or written
     */
    public static Program staged(Program program, Path folder) throws LaunchException {
        Optional<Replay> replay = of(program);
        if (replay.isEmpty()) {
            return program;
        }
        Path source = program.directory().resolve(replay.get().file);
        Path staged = folder.resolve("replay-" + Sha256.abbreviated(source.toString()));
        if (!Files.exists(staged)) {
            write(replay.get().messages(program.directory()), staged);
        }
        JavaArguments java = new JavaArguments(program.words());
        List<String> words = new ArrayList<>(java.options());
        words.addAll(List.of(
                MAIN_CLASS,
                replay.get().handler,
                staged.toString(),
                java.arguments().get(2)));
        return program.withWords(words);
    }

    private static void write(List<ReplayedMessage> messages, Path file) throws LaunchException {
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(messages.size());
            for (ReplayedMessage message : messages) {
                out.writeUTF("at " + message.name());
                message.write(out);
            }
        } catch (IOException e) {
            throw new LaunchException("cannot write " + file + ": " + e.getMessage());
        }
    }

    /** Like {@link #staged}, for a JVM without the agent's jar. */
    static Program stagedWithoutAgent(Program program, Path folder) throws LaunchException {
        if (of(program).isEmpty()) {
            return program;
        }
        String name = MAIN_CLASS.replace('.', '/') + ".class";
        Path classes = folder.resolve("replay");
        try (InputStream in = ReplayMain.class.getResourceAsStream("/" + name)) {
            Files.createDirectories(classes.resolve(name).getParent());
            Files.copy(in, classes.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new LaunchException("cannot write to " + classes + ": " + e.getMessage());
        }
        return staged(program, folder).withOptions(List.of("-Xbootclasspath/a:" + classes));
    }
}
