package dev.postage.junit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.opentest4j.AssertionFailedError;

/** Passes on the workflow commands with which a failed test annotates a pull request on GitHub. Thread-safe. */
final class Annotations {
    /** The group is the level and the line. Commas within a path are escaped. */
    private static final Pattern COMMAND = Pattern.compile("(?md)\\R^(::(?:error|warning) (?:file=[^:]*,)?)title=.*");

    /** One change often fails many tests, and GitHub shows only ten errors. */
    private final Set<String> annotated = ConcurrentHashMap.newKeySet();

    private final PrintStream out;
    private final BooleanSupplier prefixed;

    /** @param prefixed whether the build puts a prefix on each line of {@code out}, which makes GitHub ignore a command */
    Annotations(PrintStream out, BooleanSupplier prefixed) {
        this.out = out;
        this.prefixed = prefixed;
    }

    /** Writes to the process's own standard error, because Surefire and Gradle may capture all that tests print. */
    static Annotations ofProcess() {
        // left open, because closing it would close the process's output
        return new Annotations(
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                () -> isUnderMaven4(ProcessHandle.current()));
    }

    /**
     * Whether a process descends from Maven 4. Surefire does not pass on Maven's version, but Maven 3 is started
     * without this property.
     */
    private static boolean isUnderMaven4(ProcessHandle process) {
        return process.parent()
                .filter(parent ->
                        parent.info().commandLine().orElse("").contains(" -Dmaven.mainClass=") || isUnderMaven4(parent))
                .isPresent();
    }

    /**
     * Turns the output of {@code postage} into a test failure, and passes on its commands. Maven 4 prefixes every line that a test JVM
     * prints, but not the lines of a stack trace. There the commands become the failure's cause, which Surefire prints once, whereas
     * it repeats the message in its summary.
     */
    AssertionFailedError failureOf(String output) {
        if (!COMMAND.matcher(output).find() || !prefixed.getAsBoolean()) {
            return new AssertionFailedError(extractFrom(output));
        }
        StringBuilder commands = new StringBuilder();
        String message = extract(output, commands::append);
        if (commands.isEmpty()) {
            return new AssertionFailedError(message);
        }
        Throwable cause = new AssertionError("Annotations for GitHub:" + commands + "\n");
        cause.setStackTrace(new StackTraceElement[0]);
        return new AssertionFailedError(message, cause);
    }

    /** Prints the commands in the output of {@code postage}, except those for lines that have one, and returns the rest. */
    String extractFrom(String output) {
        return extract(output, out::println);
    }

    private String extract(String output, Consumer<String> commands) {
        return COMMAND.matcher(output).replaceAll(command -> {
            if (!command.group(1).contains("file=") || annotated.add(command.group(1))) {
                // keeps the line break in front, because a quiet Maven leaves an escape sequence at the start of the
                // line
                commands.accept(command.group());
            }
            return "";
        });
    }
}
