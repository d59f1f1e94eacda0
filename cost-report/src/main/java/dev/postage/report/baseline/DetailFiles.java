package dev.postage.report.baseline;

import dev.postage.report.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Unabridged copies of baselines, in a folder that Git ignores. On the machine that saved a baseline, they let a report
 * name the library method that changed instead of its package. No comparison needs them, so I/O errors are ignored.
 *
 * @param folder the folder of the baselines
 */
record DetailFiles(Path folder) {
    private static final String NAME = ".details";

    /** Writes the entries that still list every method and type, or deletes the copy if there are none. */
    void write(String name, SortedMap<String, Recorded> entries) {
        SortedMap<String, Recorded> detailed = new TreeMap<>(entries);
        detailed.values().removeIf(PackageSummary::isSummary);
        try {
            if (detailed.isEmpty()) {
                Files.deleteIfExists(file(name));
                return;
            }
            Files.createDirectories(folder.resolve(NAME));
            OutputFile.write(folder.resolve(NAME).resolve(".gitignore"), "*\n");
            OutputFile.write(file(name), BaselineWriter.text(detailed));
        } catch (IOException _) {
            // reports then name packages
        }
    }

    /** Gives each entry the methods and types of its copy, provided that those add up to the entry's. */
    SortedMap<String, Recorded> complete(String name, SortedMap<String, Recorded> entries) {
        SortedMap<String, Recorded> details = BaselineReader.readOrEmpty(file(name));
        SortedMap<String, Recorded> completed = new TreeMap<>(entries);
        completed.replaceAll((scenario, entry) -> {
            Recorded detailed = details.getOrDefault(scenario, entry);
            return entry.summarizes(detailed)
                            && entry.breakdown()
                                    .prices()
                                    .equals(detailed.breakdown().prices())
                    ? entry.with(detailed.methods(), detailed.types())
                    : entry;
        });
        return completed;
    }

    private Path file(String name) {
        return folder.resolve(NAME).resolve(name + ".txt");
    }
}
