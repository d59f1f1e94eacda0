package dev.postage.report.it;

import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ResultCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Passes instrumented classes on from test to test, which saves seconds in each. Counts and reports stay in the test's
 * own cache. Postage replaces these files and never edits them, so concurrent tests can share them as hard links.
 *
 * @param cache the test's value of {@code POSTAGE_CACHE}
 * @param project the real path of its repository
 */
record SharedClassCache(String cache, Path project) {
    private static final String JDK_FILES = ".*\\.(woven|startup|patch)";
    private static final String SUITE_FILES = "postage-classes-\\p{XDigit}+";

    /** Gives the test the classes that earlier tests have instrumented. */
    void seed() throws IOException {
        transfer(shared().root(), own().root(), JDK_FILES);
        transfer(sharedSuites(), ownSuites(), SUITE_FILES);
    }

    /** Leaves the test's classes to later tests. */
    void publish() throws IOException {
        transfer(own().root(), shared().root(), JDK_FILES);
        transfer(ownSuites(), sharedSuites(), SUITE_FILES);
    }

    private ResultCache own() {
        return new ResultCache(Map.of("POSTAGE_CACHE", cache));
    }

    private static ResultCache shared() {
        return new ResultCache(System.getenv());
    }

    private Optional<Path> ownSuites() {
        return own().classFolder(project);
    }

    /** Each build of the agent gets its own folder, so that Postage evicts the files of earlier ones. */
    private static Optional<Path> sharedSuites() throws IOException {
        try {
            return shared().classFolder(Path.of("shop-" + Files.size(AgentJar.find())));
        } catch (LaunchException e) {
            throw new IOException(e);
        }
    }

    /** Of two files with the same name, the larger has more classes. */
    private static void transfer(Optional<Path> from, Optional<Path> to, String names) throws IOException {
        if (to.isEmpty() || from.isEmpty()) {
            return;
        }
        File[] files = from.get().toFile().listFiles((folder, name) -> name.matches(names));
        for (File file : files == null ? new File[0] : files) {
            Path target = Files.createDirectories(to.get()).resolve(file.getName());
            if (file.length() > target.toFile().length()) {
                replace(target, file.toPath());
            }
        }
    }

    private static void replace(Path target, Path file) throws IOException {
        Path part = target.resolveSibling(UUID.randomUUID() + ".part");
        try {
            linkOrCopy(part, file);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException evicted) {
            // the agent instruments these classes again
            return;
        }
    }

    private static void linkOrCopy(Path link, Path file) throws IOException {
        try {
            Files.createLink(link, file);
        } catch (FileSystemException otherFileSystem) {
            Files.copy(file, link);
        }
    }
}
