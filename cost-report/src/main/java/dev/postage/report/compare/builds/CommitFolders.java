package dev.postage.report.compare.builds;

import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.console.Steps;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Moves the files of commits in and out of one folder, so that not even its name differs between them. The others wait
 * aside, so that none is built twice. Not thread-safe.
 */
final class CommitFolders {
    private final WorkingCopy repository;
    private final Path root;
    private final Path scratch;
    private final Steps steps;
    private final List<Commit> commits = new ArrayList<>();
    private final Map<Commit, List<Sources>> sources = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private Optional<Commit> current = Optional.empty();

    /** The files that were checked out from a commit, by their paths in the folder. */
    private record Sources(Commit origin, List<Path> paths) {}

    CommitFolders(WorkingCopy repository, Path root, Path scratch, Steps steps) {
        this.repository = repository;
        this.root = root;
        this.scratch = scratch;
        this.steps = steps;
    }

    /** Brings a commit into the folder, and returns false if it was there already. */
    boolean switchTo(Commit commit) throws LaunchException, IOException, InterruptedException {
        if (current.equals(Optional.of(commit))) {
            return false;
        }
        if (current.isPresent()) {
            Files.move(root, aside(current.get()));
        }
        current = Optional.of(commit);
        if (commits.contains(commit)) {
            Files.move(aside(commit), root);
        } else {
            steps.step("checking out " + commit.name());
            commits.add(commit);
            Files.createDirectories(root.getParent());
            repository.checkOut(commit.hash(), root);
            sources.put(commit, List.of(new Sources(commit, Leftovers.pathsIn(root))));
            repository.missingFiles().ifPresent(advice -> advice.lines().forEach(notes::add));
        }
        return true;
    }

    /**
     * The folder that holds a commit while it is not in use. The caller must fill it if the commit was never checked
     * out.
     */
    Path aside(Commit commit) {
        if (!commits.contains(commit)) {
            commits.add(commit);
        }
        return scratch.resolve("side-" + commits.indexOf(commit));
    }

    /**
     * Records where the files of a mix come from, once it has been put aside.
     *
     * @param ofTests whether a path belongs to the tests
     */
    void mixed(Commit mix, Commit mainCode, Commit tests, Predicate<Path> ofTests) {
        sources.put(mix, List.of(sourcesIn(mix, mainCode, ofTests.negate()), sourcesIn(mix, tests, ofTests)));
    }

    private Sources sourcesIn(Commit mix, Commit origin, Predicate<Path> taken) {
        Path folder = aside(mix);
        List<Path> paths = sources.getOrDefault(origin, List.of()).stream()
                .flatMap(each -> each.paths().stream())
                .filter(taken)
                .filter(path -> Files.exists(folder.resolve(root.relativize(path)), LinkOption.NOFOLLOW_LINKS))
                .toList();
        return new Sources(origin, paths);
    }

    /** Checks those files of the current commit out again that are gone. */
    void restoreSources() throws LaunchException, IOException, InterruptedException {
        for (Sources each : sources.getOrDefault(current.orElseThrow(), List.of())) {
            restore(each);
        }
    }

    private void restore(Sources files) throws LaunchException, IOException, InterruptedException {
        List<Path> missing = files.paths().stream()
                .filter(path -> Files.notExists(path, LinkOption.NOFOLLOW_LINKS))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        try (Cleanup.Held<Path> fresh = repository.checkOut(files.origin().hash(), scratch.resolve("fresh"))) {
            for (Path path : missing) {
                FileTree.copyEntry(fresh.value().resolve(root.relativize(path)), path, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    /** The commits so far, in the order of their first use. */
    List<Commit> commits() {
        return List.copyOf(commits);
    }

    /** Says which files the checkouts have lacked. */
    List<String> notes() {
        return notes.stream().distinct().toList();
    }
}
