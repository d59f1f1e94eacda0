package dev.postage.report.classpath;

import dev.postage.report.jvm.JavaArguments;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The class path and module path of a program.
 *
 * @param entries as they are written on the command line
 * @param directory what relative entries are resolved against
 */
public record ClassPath(List<String> entries, Path directory) {

    /** Reads it from the arguments that follow {@code java}. */
    public static ClassPath of(List<String> arguments, Path directory) {
        return new ClassPath(new JavaArguments(arguments).classPath(), directory);
    }

    /** The first entry that does not exist, if any. */
    public Optional<String> firstMissing() {
        return entries.stream().filter(entry -> !exists(entry)).findFirst();
    }

    private boolean exists(String entry) {
        try {
            return Files.exists(ClassPathEntry.of(directory, entry).path());
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
