package dev.postage.report.files;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The content of a source file.
 *
 * @param path from the root of the repository, with forward slashes
 * @param digest identifies the text, whatever its line endings are
 */
public record SourceText(String path, List<String> lines, String digest) {

    /**
     * Decodes a file as UTF-8, or else as Windows-1252, which has all the letters of Latin-1.
     * The ASCII in UTF-16 stays readable, because zero bytes are dropped.
     */
    public static SourceText of(String path, byte[] content) {
        String asUtf8 = new String(content, StandardCharsets.UTF_8);
        boolean valid = Arrays.equals(asUtf8.getBytes(StandardCharsets.UTF_8), content);
        String text = valid ? asUtf8 : new String(content, Charset.forName("windows-1252"));
        // saved results have the digest of the UTF-8 reading
        byte[] digest = Sha256.create()
                .digest(String.join("\n", asUtf8.lines().toList()).getBytes(StandardCharsets.UTF_8));
        return new SourceText(
                path, text.replace("\0", "").lines().toList(), HexFormat.of().formatHex(digest));
    }

    /** The line with this number, from 1; empty if the file has no such line. */
    public String line(int number) {
        return number < 1 || number > lines.size() ? "" : lines.get(number - 1);
    }
}
