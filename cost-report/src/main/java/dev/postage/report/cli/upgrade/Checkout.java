package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.Build;
import dev.postage.report.cli.releases.BuiltModule;
import dev.postage.report.cli.releases.FileTree;
import dev.postage.report.cli.releases.Jar;
import dev.postage.report.cli.releases.WorkingCopy;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A temporary checkout that holds one compiled commit at a time. All commits get the same folder, so that not even its name
 * differs; the user's own files are left alone. Not thread-safe.
 */
final class Checkout implements AutoCloseable {
    private final WorkingCopy repository;
    private final Path folder;
    private final Cleanup cleanup;
    private final Consumer<String> steps;
    private Optional<Cleanup.Held<Path>> files = Optional.empty();
    private Map<Commit, Side> current = Map.of();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param folder for files of this measurement alone; a real path, as build tools report it
     * @param steps is told what is being done, such as "building main"
     */
    Checkout(WorkingCopy repository, Path folder, Cleanup cleanup, Consumer<String> steps) {
        this.repository = repository;
        this.folder = folder;
        this.cleanup = cleanup;
        this.steps = steps;
    }

    /**
     * Checks the commit out and compiles it, unless it is the current one.
     *
     * @throws LaunchException if it does not build
     */
    Side build(Commit commit) throws LaunchException, IOException, InterruptedException {
        if (!current.containsKey(commit)) {
            close();
            steps.accept("checking out the project");
            files = Optional.of(repository.checkOut(commit.hash(), folder.resolve("project")));
            repository.missingFiles().ifPresent(advice -> advice.lines().forEach(notes::add));
            current = Map.of(commit, compiled(commit.name(), files.get().value()));
        }
        return current.get(commit);
    }

    private Side compiled(String name, Path checkout) throws LaunchException, IOException, InterruptedException {
        steps.accept("building " + name);
        Build build = buildIn(name, checkout);
        try {
            Side side = new Side(build, build.compile(name), checkout);
            steps.accept("measuring " + name);
            return side;
        } catch (LaunchException e) {
            throw repository
                    .missingFiles()
                    .map(advice -> new LaunchException(e.getMessage() + " " + advice))
                    .orElse(e);
        }
    }

    private Build buildIn(String name, Path checkout) throws LaunchException, IOException {
        Path scratch = folder.resolve("build");
        FileTree.delete(scratch);
        return Build.in(
                        checkout.resolve(repository.prefix()),
                        repository.directory(),
                        Files.createDirectory(scratch),
                        cleanup)
                .orElseThrow(() -> new LaunchException(name + " has no pom.xml, build.gradle or settings.gradle in this"
                        + " folder. Run the command in the folder of a Maven or Gradle project that Git tracks"));
    }

    /** Says which files the checkouts have lacked, since a test that reads one does other work. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Tells the user what is being done with it. */
    void announce(String step) {
        steps.accept(step);
    }

    @Override
    public void close() {
        files.ifPresent(Cleanup.Held::close);
        files = Optional.empty();
        current = Map.of();
    }

    /** One of the two commits, compiled. Its build can only be run while it is checked out. */
    record Side(Build build, List<BuiltModule> modules, Path checkout) {
        /** Leaves out the project's own modules, which differ anyway. */
        List<Jar> libraries() {
            return modules.stream()
                    .flatMap(module -> module.classPath().stream())
                    .filter(jar -> !jar.file().startsWith(checkout))
                    .toList();
        }
    }
}
