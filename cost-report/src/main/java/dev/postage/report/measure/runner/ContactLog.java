package dev.postage.report.measure.runner;

import dev.postage.agent.contact.ContactTracker;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the agent logged about a program's contacts with the outside world during one run. The agent's class of the same name
 * describes the format.
 *
 * @param entries in the order in which they happened
 */
record ContactLog(List<Entry> entries) {
    /** @param detail a file or a class; may be empty */
    record Entry(String keyword, String detail) {}

    /**
     * Reads a log. It is empty if the JVM did not get as far as starting the agent.
     *
     * @throws LaunchException if the file exists but cannot be read
     */
    public static ContactLog read(Path file) throws LaunchException {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return new ContactLog(Stream.of(text.split("\0", -1))
                    .map(entry -> entry.split(" ", 2))
                    .filter(parts -> parts.length == 2)
                    .map(parts -> new Entry(parts[0], parts[1]))
                    .toList());
        } catch (NoSuchFileException _) {
            return new ContactLog(List.of());
        } catch (IOException e) {
            throw new LaunchException("cannot read " + file + ": " + e.getMessage());
        }
    }

    /** Whether the program read the current date. */
    boolean readDate() {
        return !details("date").isEmpty();
    }

    /** Whether the agent halted the JVM before a contact, because it had the fixed date or was isolated. */
    public boolean halted() {
        return !details("halt").isEmpty();
    }

    /**
     * Deletes the temporary files of a halted program, which had no chance to do so itself. The JVM must have ended.
     *
     * @param directory the program's working directory
     */
    public void deleteTemporaryFiles(Path directory) {
        for (String file : details("temporary")) {
            try {
                TempFolder.removeAll(directory.resolve(file));
            } catch (InvalidPathException _) {
                // this JVM's locale cannot express the name, which is no reason to lose the measurement
            }
        }
    }

    /** The files that the program opened for reading, other than its own, as it named them. */
    List<String> filesRead() {
        return details("read");
    }

    /** Whether something that the program computed can have reached another process or a file. */
    boolean reachedOut() {
        return entries.stream().map(Entry::keyword).anyMatch(ContactTracker.OUTGOING::contains);
    }

    /** The classes that drew random numbers from a fixed seed, sorted. */
    List<String> randomClasses() {
        return details("random").stream()
                .map(name -> name.replace('/', '.').replaceFirst("\\$\\$Lambda.*", ""))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the program has talked to other processes, and may keep doing so in the background. */
    public boolean reachedOtherProcesses() {
        return entries.stream().map(Entry::keyword).anyMatch(Set.of("connect", "listen", "process")::contains);
    }

    /** The program's first contact, as a phrase that can follow "it"; empty if it kept to itself. */
    Optional<String> firstContact() {
        return entries.stream().flatMap(entry -> phrase(entry).stream()).findFirst();
    }

    private static Optional<String> phrase(Entry entry) {
        return switch (entry.keyword()) {
            case "connect" -> Optional.of("connects to another process");
            case "listen" -> Optional.of("accepts connections from other processes");
            case "process" -> Optional.of("starts a process");
            case "write" -> Optional.of("writes to " + lastName(entry.detail()));
            case "native" -> Optional.of("loads native code");
            case "file-time" -> Optional.of("reads the time of a file");
            case "file-name" -> Optional.of("looks for a file that is named after the date");
            case "certificate" -> Optional.of("uses certificates");
            case "token" -> Optional.of("signs, verifies or decodes tokens");
            case "start-time" -> Optional.of("asks when a process started");
            case "reflection" -> Optional.of("calls System.currentTimeMillis by reflection");
            default -> Optional.empty();
        };
    }

    /** A path without its directories, which differ between machines and do not belong in a baseline. */
    static String lastName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private List<String> details(String keyword) {
        return entries.stream()
                .filter(entry -> entry.keyword().equals(keyword))
                .map(Entry::detail)
                .toList();
    }
}
