package dev.postage.report.measure.runner;

import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The files that a runner exchanges with the agent.
 *
 * @param counts the counts of the run that has just ended
 * @param contacts where the agent logs the program's contacts with the outside world
 * @param instrumented the classes that the first run of a measurement instrumented, which later runs reuse
 */
record AgentFiles(Path counts, Path contacts, Path instrumented) {

    static AgentFiles in(Path folder) {
        return new AgentFiles(folder.resolve("counts"), folder.resolve("contacts"), folder.resolve("woven"));
    }

    /** Where the agent writes the peak memory, if it is asked for that. */
    Path peak() {
        return counts.resolveSibling("peak");
    }

    /** Where the agent writes the cost of each message. */
    Path messages() {
        return counts.resolveSibling(counts.getFileName() + ".messages");
    }

    /** Where the agent reads the numbers of the messages that it is to look at. */
    Path selection() {
        return counts.resolveSibling("selection");
    }

    /** The files of one of several JVMs that exist at the same time. */
    AgentFiles forJvm(int number, Path classes) {
        return new AgentFiles(
                counts.resolveSibling("counts" + number), contacts.resolveSibling("contacts" + number), classes);
    }

    /**
     * Deletes the instrumented classes, so that the next run cannot reuse them.
     *
     * @throws LaunchException if a file cannot be removed
     */
    void deleteInstrumented() throws LaunchException {
        delete(instrumented);
    }

    /**
     * Removes what was counted and logged.
     *
     * @throws LaunchException if the file cannot be removed
     */
    void deleteCounts() throws LaunchException {
        delete(counts);
        delete(messages());
        delete(contacts);
    }

    static void delete(Path file) throws LaunchException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new LaunchException("cannot delete " + file + ": " + e.getMessage());
        }
    }
}
