package dev.postage.report.check;

import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The job of {@code --watch}, which is read again for each round. The watcher's thread may ask for its files. */
public final class WatchedJob {
    private final Source source;
    private final Optional<Path> configuration;

    /** The latest one that could be read. */
    private volatile Job job;

    /** Whether the configuration has changed since {@link #job} was read. */
    private boolean reconfigured;

    /** Reads what is to be measured, as the command does without {@code --watch}. */
    @FunctionalInterface
    public interface Source {
        Job read() throws ConfigurationException, LaunchException, IOException;
    }

    /**
     * @param first the job of the first round
     * @param source gives the job of each later round
     * @param configuration the file that the source reads, if any
     */
    public WatchedJob(Job first, Source source, Optional<Path> configuration) {
        this.job = first;
        this.source = source;
        this.configuration = configuration;
    }

    Job current() {
        return job;
    }

    /** Listed at each look, because a build may replace a jar with another version. */
    List<Path> classPath() {
        return job.plans().stream()
                .map(plan -> plan.program().classPath())
                .flatMap(path -> path.locations().stream())
                .distinct()
                .toList();
    }

    /** The files and folders whose changes start a round. */
    List<Path> files() {
        return Stream.concat(configuration.stream(), classPath().stream()).toList();
    }

    /**
     * Reads the job again, and names what is missing from its class path.
     *
     * @return whether it has other settings, so that it cannot be compared with earlier rounds
     */
    boolean readAgain(Set<String> changed, Console console)
            throws ConfigurationException, LaunchException, IOException {
        reconfigured |= configuration.isPresent() && changed.contains(ClassSnapshot.nameOf(configuration.get()));
        Job read = source.read();
        boolean differs = reconfigured;
        reconfigured = false;
        // rounds can only be compared if they have the same number of messages
        job = differs ? read : new Job(read.gate(), read.request(), job.messages(), read.timeLimit(), read.broker());
        job.plans().stream()
                .flatMap(plan -> plan.program().classPath().firstMissing().stream())
                .distinct()
                .forEach(entry -> console.note(
                        entry + " is on the class path, but does not exist. Build it, or correct the class path"));
        return differs;
    }

    /** A usage error may quote the program's arguments. */
    String withoutSecrets(String message, Path directory) {
        List<String> words = job.plans().stream()
                .flatMap(plan -> plan.program().words().stream())
                .toList();
        return Secrets.inCommandLine(words, directory).hideIn(message);
    }
}
