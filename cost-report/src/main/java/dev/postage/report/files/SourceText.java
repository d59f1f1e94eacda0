package dev.postage.report.files;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * The content of a source file.
 *
 * @param path from the root of the repository, with forward slashes
 */
public record SourceText(String path, List<String> lines) {
    /** Identifies the text, whatever its line endings are. */
    public String digest() {
        return HexFormat.of()
                .formatHex(Sha256.create().digest(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)));
    }

    /** The line with this number, from 1; empty if the file has no such line. */
    public String line(int number) {
        return number < 1 || number > lines.size() ? "" : lines.get(number - 1);
    }
}
