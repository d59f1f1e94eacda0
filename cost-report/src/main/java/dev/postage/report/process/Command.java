package dev.postage.report.process;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A program to start.
 *
 * @param words the program and its arguments
 * @param environment its whole environment
 * @param directory where it runs
 * @param input the file behind its standard input; empty for a pipe to this process
 */
public record Command(List<String> words, SortedMap<String, String> environment, Path directory, Optional<Path> input) {

    public Command {
        words = List.copyOf(words);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }

    public Command(List<String> words, SortedMap<String, String> environment, Path directory) {
        this(words, environment, directory, Optional.empty());
    }

    ProcessBuilder builder() {
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toAbsolutePath().toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        input.ifPresent(file -> builder.redirectInput(file.toFile()));
        return builder.redirectErrorStream(true);
    }
}
