package dev.postage.report.launch.process;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that is needed to start a process.
 *
 * @param words the executable and its arguments
 * @param environment its complete environment
 * @param directory its working directory
 * @param input the file to use as standard input; empty for a pipe from this process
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
        ProcessBuilder builder = new ProcessBuilder(WindowsArguments.quotedIfNeeded(words))
                .directory(directory.toAbsolutePath().toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        input.ifPresent(file -> builder.redirectInput(file.toFile()));
        return builder.redirectErrorStream(true);
    }
}
