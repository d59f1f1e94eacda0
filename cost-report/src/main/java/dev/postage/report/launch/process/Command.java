package dev.postage.report.launch.process;

import dev.postage.report.files.SecretMask;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that is needed to start a process.
 *
 * @param words the executable and its arguments
 * @param environment its complete environment
 * @param directory its working directory
 * @param input the file to use as standard input; empty for a pipe from this process
 * @param mask hides its secrets in the last lines of its output
 */
public record Command(
        List<String> words,
        SortedMap<String, String> environment,
        Path directory,
        Optional<Path> input,
        SecretMask mask) {

    public Command {
        words = List.copyOf(words);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }

    public Command(List<String> words, SortedMap<String, String> environment, Path directory) {
        this(words, environment, directory, Optional.empty(), SecretMask.URLS);
    }

    /** A copy whose mask also hides these secrets. */
    public Command hiding(Set<String> secrets) {
        Set<String> all = new HashSet<>(mask.secrets());
        all.addAll(secrets);
        return new Command(words, environment, directory, input, new SecretMask(all));
    }

    /** A copy whose mask leaves these texts readable. */
    public Command showing(List<String> harmless) {
        Set<String> rest = new HashSet<>(mask.secrets());
        harmless.forEach(rest::remove);
        return new Command(words, environment, directory, input, new SecretMask(rest));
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
