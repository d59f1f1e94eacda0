package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The number of lines in each source file of a checkout. It shows whether a plugin has moved any. */
record SourceLengths(Map<Path, Long> lines) {
    static SourceLengths in(Path checkout) throws IOException {
        Map<Path, Long> lines = new TreeMap<>();
        for (Path file : FileTree.files(checkout, "*.{java,kt,groovy,scala}")) {
            lines.put(file, count(file));
        }
        return new SourceLengths(lines);
    }

    /** The names of the files that have another length now. */
    List<String> changed() throws IOException {
        List<String> names = new ArrayList<>();
        for (Path file : lines.keySet()) {
            if (Files.isRegularFile(file) && count(file) != lines.get(file)) {
                names.add(file.getFileName().toString());
            }
        }
        return names;
    }

    private static long count(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).lines().count();
    }
}
