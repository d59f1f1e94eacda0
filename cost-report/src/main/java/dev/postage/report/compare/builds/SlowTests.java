package dev.postage.report.compare.builds;

import dev.postage.report.document.text.ShortNames;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the test that a build is waiting for, by polling the files in which the agents name the running test. Not
 * thread-safe.
 */
final class SlowTests {
    /** A test is slow once this many polls in a row have found it running. */
    private static final int POLLS = 4;

    private static final Pattern PROCESS_ID = Pattern.compile("\\d{1,18}");

    private final File folder;
    private Map<File, Observation> latest = Map.of();

    private record Observation(String test, int polls) {}

    SlowTests(Path folder) {
        this.folder = folder.toFile();
    }

    /** Reads the files again, and returns the slow test that has been running longest. */
    Optional<String> poll() throws IOException {
        Map<File, Observation> found = new HashMap<>();
        File[] files = folder.listFiles();
        for (File file : files == null ? new File[0] : files) {
            // a shorter name may have overwritten half of a character
            String text = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
            String test = text.lines().findFirst().orElse("");
            Observation before = latest.getOrDefault(file, new Observation(test, 0));
            if (!test.isEmpty() && isRunning(file)) {
                found.put(file, new Observation(test, before.test.equals(test) ? before.polls + 1 : 1));
            }
        }
        latest = found;
        return found.values().stream()
                .filter(observation -> observation.polls >= POLLS)
                .max(Comparator.comparingInt(Observation::polls))
                .map(observation -> ShortNames.withoutPackage(observation.test));
    }

    /**
     * Whether the JVM that wrote a file is alive, since a crashed JVM leaves its last test there. The file's name
     * begins with the process ID.
     */
    private static boolean isRunning(File file) {
        Matcher id = PROCESS_ID.matcher(file.getName());
        return id.lookingAt() && ProcessHandle.of(Long.parseLong(id.group())).isPresent();
    }
}
