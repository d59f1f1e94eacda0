package dev.postage.report.runner.fingerprint;

import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records a program's environment variables and standard input. Baselines may be public, so they hold only names and
 * digests, and nothing at all about an inherited value, which may be a password.
 */
final class InputConditions {
    private InputConditions() {}

    /**
     * The fingerprint entries; empty for a program without inputs.
     *
     * @param program with its placeholders, so that runs of all sizes get the same entries
     * @throws IOException if the file for standard input cannot be read
     */
    static SortedMap<String, String> of(Program program) throws IOException {
        TreeMap<String, String> entries = new TreeMap<>();
        Inputs inputs = program.inputs();
        if (!inputs.variables().isEmpty()) {
            entries.put(
                    Fingerprint.INPUT + "environment",
                    inputs.variables().entrySet().stream()
                            .map(variable -> variable.getKey()
                                    + variable.getValue()
                                            .map(value -> "=" + ShortDigest.of(value))
                                            .orElse(""))
                            .collect(Collectors.joining(" ")));
        }
        if (inputs.standardInput().isPresent()) {
            entries.put(
                    Fingerprint.INPUT + "standard",
                    content(program.directory(), inputs.standardInput().get()));
        }
        return entries;
    }

    private static String content(Path directory, String name) throws IOException {
        if (name.contains(ScenarioPlan.DELIVERIES)) {
            return "a file for each run";
        }
        try (InputStream file = Files.newInputStream(directory.resolve(name))) {
            return ShortDigest.of(file);
        }
    }
}
