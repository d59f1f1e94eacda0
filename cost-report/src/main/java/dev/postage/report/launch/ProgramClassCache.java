package dev.postage.report.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The classes that earlier commands have woven for a program. Its first run takes those that are still the same, by their
 * content, and counts what it would count without them: weaving is not counted.
 *
 * @param jvm what it runs in
 * @param plan how it is run
 * @param files of its runs
 */
record ProgramClassCache(ChildJvm jvm, ScenarioPlan plan, AgentFiles files) {
    /** The agent looks for a file of this name, where it finds none that this measurement has written. */
    private static final String SUFFIX = ".earlier";

    /**
     * Lays them down for a run that is to begin, in the place of all that was there.
     *
     * @throws LaunchException when a file of another run cannot be removed
     */
    void offer() throws LaunchException {
        files.forget();
        try {
            Files.deleteIfExists(earlier());
        } catch (IOException e) {
            throw new LaunchException("the file " + earlier() + " cannot be removed: " + e.getMessage());
        }
        cache().copy(jvm, plan, earlier());
    }

    /**
     * Lays down for another run what the one before had, which may have been nothing.
     *
     * @throws LaunchException when a file of that run cannot be removed
     */
    void offerAgain() throws LaunchException {
        files.forget();
    }

    /** Keeps what the run has loaded for later commands, unless it is the same. */
    void keep() {
        try {
            if (Files.exists(files.woven())
                    && (!Files.exists(earlier()) || Files.mismatch(earlier(), files.woven()) >= 0)) {
                cache().keep(jvm, plan, files.woven());
            }
        } catch (IOException e) {
            // the next command weaves them again
            return;
        }
    }

    private ClassCache cache() {
        return ClassCache.of(jvm.environment());
    }

    private Path earlier() {
        return files.woven().resolveSibling(files.woven().getFileName() + SUFFIX);
    }
}
