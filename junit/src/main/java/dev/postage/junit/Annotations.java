package dev.postage.junit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Passes on the workflow commands with which a failed test annotates a pull request on GitHub. Thread-safe. */
final class Annotations {
    /** The group is the level and the line. Commas within a path are escaped. */
    private static final Pattern COMMAND = Pattern.compile("(?md)\\R^(::(?:error|warning) (?:file=[^:]*,)?)title=.*");

    /** One change often fails many tests, and GitHub shows only ten errors. */
    private final Set<String> annotated = ConcurrentHashMap.newKeySet();

    private final PrintStream out;

    Annotations(PrintStream out) {
        this.out = out;
    }

    /** Writes to the process's own standard error, because Surefire and Gradle may capture all that tests print. */
    static Annotations ofProcess() {
        // left open, because closing it would close the process's output
        return new Annotations(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }

    /** Prints the commands in the output of {@code postage}, except those for lines that have one, and returns the rest. */
    String extractFrom(String output) {
        return COMMAND.matcher(output).replaceAll(command -> {
            if (!command.group(1).contains("file=") || annotated.add(command.group(1))) {
                // keeps the line break in front, because a quiet Maven leaves an escape sequence at the start of the
                // line
                out.println(command.group());
            }
            return "";
        });
    }
}
