package dev.postage.report.cli.upgrade;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.postage.report.cli.releases.FileTree;
import dev.postage.report.cli.releases.Jar;
import dev.postage.report.cli.releases.WorkingCopy;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps the costs of a commit's tests in the {@link ResultCache}. The key covers the commit's files, the content of its libraries
 * and of Postage, the test JVMs and the {@link BuildEnvironment}. Not thread-safe.
 */
final class SuiteCache {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final WorkingCopy repository;
    private final ResultCache results;
    private final BuildEnvironment environment;
    private final Consumer<String> log;
    private final Set<String> added = new HashSet<>();

    /** @param log is told when counts are reused */
    SuiteCache(WorkingCopy repository, Map<String, String> variables, Consumer<String> log) {
        this.repository = repository;
        this.results = new ResultCache(variables);
        this.environment = new BuildEnvironment(variables);
        this.log = log;
    }

    /** The costs that the commit had with these libraries, if they can be compared with those of {@code now}. */
    Optional<SavedSuites> find(Commit commit, List<Jar> libraries, CountedSuites now)
            throws LaunchException, IOException, InterruptedException {
        String key = key(commit, libraries, now);
        Optional<SavedSuites> found =
                results.find(key, text -> parse(text).filter(saved -> !saved.lacksTestsOf(now.outcomes())));
        found.ifPresent(any -> log.accept(
                added.contains(key)
                        ? "no file differs from " + commit.name() + ", so the tests ran only once"
                        : "reusing the counts of " + commit.name() + " from the cache"));
        return found;
    }

    private static Optional<SavedSuites> parse(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, SavedSuites.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** Stores the saved form of a commit's counts, unless they are incomplete. */
    void add(Commit commit, List<Jar> libraries, CountedSuites counted, SavedSuites saved)
            throws LaunchException, IOException, InterruptedException {
        if (saved.incomplete().isEmpty()) {
            String key = key(commit, libraries, counted);
            added.add(key);
            results.add(key, JSON.writeValueAsString(saved));
        }
    }

    private String key(Commit commit, List<Jar> libraries, CountedSuites run)
            throws LaunchException, IOException, InterruptedException {
        Set<String> parts = new TreeSet<>();
        parts.add("tests of " + repository.tree(commit.hash()) + " in " + repository.prefix());
        // the suggested commands name the repository's folder, which may differ in every job
        parts.add("checkout " + repository.missingFiles().orElse("complete").replaceAll(" with: .*", ""));
        parts.add("postage " + FileTree.digest(AgentJar.find()));
        parts.add("environment "
                + environment.describe(SettingNames.of(repository, commit, libraries), repository.includedDigest()));
        run.suites()
                .values()
                .forEach(suite -> parts.add("jvm " + suite.fingerprint().entries()));
        for (Path file : libraries.stream().map(Jar::file).distinct().toList()) {
            parts.add("library " + FileTree.digest(file));
        }
        return String.join("\n", parts);
    }
}
