package dev.postage.report.baseline;

import dev.postage.report.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The comments that a user has put at the top of a baseline or call tree file, such as a licence header. Saving keeps them. */
final class LeadingComments {

    /** How the lines begin that any release has written there itself. */
    private static final List<String> GENERATED = List.of(
            "# What one message costs, ",
            "# (the largest run) are whole runs.",
            "# and 'run' (the largest run) are for the whole run.");

    private LeadingComments() {}

    /** Whole lines, including blank ones; empty if there is no such file or it is not text. */
    static String of(Path file) {
        try {
            return !Files.isRegularFile(file)
                    ? ""
                    : TextFile.read(file)
                            .lines()
                            .takeWhile(line -> line.isBlank() || line.startsWith("#"))
                            .filter(line -> GENERATED.stream().noneMatch(line::startsWith))
                            .map(line -> line + "\n")
                            .collect(Collectors.joining());
        } catch (IOException e) {
            return "";
        }
    }
}
