package dev.postage.report.read;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.files.Spelling;
import dev.postage.report.runs.Glob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds counts files by name, by folder, or by a pattern that the shell did not expand. */
final class CountsFiles {
    private static final String ENDING = ".counts";

    /** The suffix of the marker that a JVM keeps next to its counts file until it has written that file. */
    private static final String OWNER = ".owner";

    /** The folders that the manual suggests, and that the plugins use. */
    private static final List<String> DEFAULT_FOLDERS =
            List.of("target/postage", "build/postage", "build/postage/test");

    private static final String ADVICE =
            "Maven silently ignores -DargLine if the POM sets <argLine>. Attach the agent with"
                    + " 'mvn postage:prepare-agent test' or 'gradle test -Ppostage.countTests', or start the JVM with"
                    + " -javaagent:postage.jar=out=target/postage/{pid}.counts. A JVM that is killed writes no file";

    private final Path directory;

    /** @param directory what names are relative to */
    CountsFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * The matching files, without duplicates; at least one.
     *
     * @param named names, folders and patterns; when empty, the default folders are searched
     * @throws IOException if one of them matches no file
     */
    Set<Path> find(List<String> named) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (String name : named.isEmpty() ? defaultFolders() : named) {
            List<Path> found = find(name);
            if (found.isEmpty()) {
                Path path = directory.resolve(name.replaceAll("[*?]", "_"));
                String hint = Files.exists(path) || name.matches(".*[*?].*") ? "" : Spelling.hint(path);
                throw new IOException("no counts file matches " + name + "." + hint + " " + advice(path));
            }
            files.addAll(found);
        }
        return files;
    }

    private static String advice(Path folder) throws IOException {
        return in(folder, new Glob("*" + ENDING + OWNER)).isEmpty()
                ? ADVICE
                : "A JVM started with the agent, but it is still running or was killed before it wrote its file."
                        + " A service writes it a few seconds after its first request";
    }

    private List<String> defaultFolders() throws IOException {
        List<String> existing = new ArrayList<>();
        for (String folder : DEFAULT_FOLDERS) {
            if (!in(directory.resolve(folder), new Glob("*" + ENDING + "*")).isEmpty()) {
                existing.add(folder);
            }
        }
        if (existing.isEmpty()) {
            throw new IOException("there are no counts files in " + String.join(" or ", DEFAULT_FOLDERS) + ". " + ADVICE
                    + ". To read files in other folders, name them: postage read FILE...");
        }
        return existing;
    }

    private List<Path> find(String name) throws IOException {
        int last = Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1;
        String pattern = name.substring(last);
        if (pattern.contains("*") || pattern.contains("?")) {
            return in(directory.resolve(name.substring(0, last)), new Glob(pattern));
        }
        Path file = directory.resolve(name);
        if (Files.isDirectory(file)) {
            return in(file, new Glob("*" + ENDING));
        }
        return Files.exists(file) ? List.of(file) : List.of();
    }

    private static List<Path> in(Path folder, Glob pattern) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> pattern.matches(file.getFileName().toString()))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    /**
     * The names of counts files in the same folders that a JVM reserved but has not finished. The snapshot of a
     * service is as good as finished, but that of a test JVM lacks an unknown number of tests.
     *
     * @throws IOException if a folder cannot be read
     */
    static List<String> unfinished(Collection<Path> files) throws IOException {
        Set<Path> folders = new TreeSet<>();
        files.forEach(file -> folders.add(file.toAbsolutePath().getParent()));
        List<String> unfinished = new ArrayList<>();
        for (Path folder : folders) {
            for (Path note : in(folder, new Glob("*" + ENDING + OWNER))) {
                String name = note.getFileName().toString();
                Path file = note.resolveSibling(name.substring(0, name.length() - OWNER.length()));
                if (!isSnapshotOfService(file, note)) {
                    unfinished.add(file.getFileName().toString());
                }
            }
        }
        return unfinished;
    }

    private static boolean isSnapshotOfService(Path file, Path owner) {
        try {
            RawCounts counts = CountsReader.read(file);
            // the marker ends with the start time of its JVM, and an older file is that of an earlier JVM
            long startedMs = Long.parseLong(Files.readString(owner).strip().replaceFirst(".* ", ""));
            return ServiceRowReader.isSnapshot(counts)
                    && !ServiceRowReader.runsTests(counts)
                    && counts.service().orElseThrow().untilMs() >= startedMs;
        } catch (IOException | NumberFormatException _) {
            return false;
        }
    }
}
