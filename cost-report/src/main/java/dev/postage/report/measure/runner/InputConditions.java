package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Redaction;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records a program's arguments, environment variables and standard input. Each may hold a secret, and even a digest
 * would let anyone check guesses. So only names, harmless values and the number of lines are recorded.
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
        harmlessArguments(program).ifPresent(digest -> entries.put(PlatformChange.ARGUMENTS_DIGEST, digest));
        Inputs inputs = program.inputs();
        if (!inputs.variables().isEmpty()) {
            entries.put(
                    Fingerprint.ENVIRONMENT,
                    inputs.variables().entrySet().stream()
                            .map(variable -> variable.getKey()
                                    + variable.getValue()
                                            .map(value -> "=" + Redaction.value(variable.getKey(), value))
                                            .orElse(""))
                            .collect(Collectors.joining(" ")));
        }
        if (inputs.standardInput().isPresent()) {
            entries.put(
                    Fingerprint.STANDARD_INPUT,
                    content(program.directory(), inputs.standardInput().get()));
        }
        return entries;
    }

    /** A digest of the arguments whose values are known to be harmless; empty if there are none. */
    private static Optional<String> harmlessArguments(Program program) {
        List<String> values = new ArrayList<>();
        String previous = "";
        for (String argument : new JavaArguments(program.words()).arguments()) {
            int equals = argument.indexOf('=');
            values.add(Redaction.value(
                    equals < 0 ? previous : argument.substring(0, equals), argument.substring(equals + 1)));
            previous = argument;
        }
        values.removeIf(Redaction.HIDDEN::equals);
        return values.isEmpty() ? Optional.empty() : Optional.of(Sha256.abbreviated(String.join(" ", values)));
    }

    private static String content(Path directory, String name) throws IOException {
        if (name.contains(ScenarioPlan.DELIVERIES) || name.contains(ScenarioPlan.SIZE)) {
            return "a file for each run";
        }
        try (Reader text = Files.newBufferedReader(directory.resolve(name))) {
            LineNumberReader lines = new LineNumberReader(text);
            lines.transferTo(Writer.nullWriter());
            return lines.getLineNumber() + (lines.getLineNumber() == 1 ? " line" : " lines");
        } catch (CharacterCodingException _) {
            // a binary key has line breaks by chance
            return Redaction.HIDDEN;
        }
    }
}
