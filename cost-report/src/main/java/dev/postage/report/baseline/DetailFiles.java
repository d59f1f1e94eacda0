package dev.postage.report.baseline;

import dev.postage.report.files.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All methods and types of baselines, in a folder that Git ignores. Who saves a baseline and compares with it on the same machine
 * is so told which method of a library has changed; elsewhere it is the package.
 *
 * @param folder of the baselines
 */
record DetailFiles(Path folder) {
    private static final String NAME = ".details";
    private static final String IGNORE = ".gitignore";

    /** Writes them as far as they are known. No comparison needs them, so that a failure is none of the baseline. */
    void write(BaselineFile baseline) {
        SortedMap<String, Recorded> whole = new TreeMap<>(baseline.scenarios());
        whole.values().removeIf(recorded -> !recorded.isWhole());
        try {
            if (whole.isEmpty()) {
                Files.deleteIfExists(file(baseline.name()));
                return;
            }
            Files.createDirectories(folder.resolve(NAME));
            OutputFile.write(folder.resolve(NAME).resolve(IGNORE), "*\n");
            OutputFile.write(
                    file(baseline.name()), BaselineWriter.text(new BaselineFile(baseline.name(), true, whole)));
        } catch (IOException e) {
            // then packages are compared
        }
    }

    /** The same content with all methods and types of scenarios to which those here add up. */
    BaselineFile completed(BaselineFile kept) {
        SortedMap<String, Recorded> details = read(kept.name());
        SortedMap<String, Recorded> completed = new TreeMap<>(kept.scenarios());
        completed.replaceAll((scenario, recorded) -> {
            Recorded whole = details.getOrDefault(scenario, recorded);
            boolean same = recorded.methodsLikeThese(whole.methods()).equals(recorded.methods())
                    && recorded.typesLikeThese(whole.types()).equals(recorded.types());
            return same ? recorded.with(whole.methods(), whole.types()) : recorded;
        });
        return new BaselineFile(kept.name(), kept.exists(), completed);
    }

    private SortedMap<String, Recorded> read(String name) {
        try {
            return Files.exists(file(name))
                    ? new BaselineReader(name, file(name).toString())
                            .read(Files.readAllBytes(file(name)))
                            .scenarios()
                    : new TreeMap<>();
        } catch (IOException e) {
            return new TreeMap<>();
        }
    }

    private Path file(String name) {
        return folder.resolve(NAME).resolve(name + ".txt");
    }
}
