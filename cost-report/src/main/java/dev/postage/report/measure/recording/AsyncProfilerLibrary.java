package dev.postage.report.measure.recording;

import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Extracts async-profiler's native library from its jar.
 *
 * @param system the value of {@code os.name}
 * @param processor the value of {@code os.arch}
 */
public record AsyncProfilerLibrary(String system, String processor) {
    /** The option that keeps the command line (bit 0) and the system properties (bit 1) out of a recording. */
    public static final String NO_SECRETS = "jfropts=3";

    private static final String FILE = "libasyncProfiler.so";
    private static final Map<String, String> PROCESSORS =
            Map.of("amd64", "x64", "x86_64", "x64", "aarch64", "arm64", "arm64", "arm64");

    public static AsyncProfilerLibrary ofThisMachine() {
        return new AsyncProfilerLibrary(System.getProperty("os.name"), System.getProperty("os.arch"));
    }

    /** The platform's name for messages. */
    public String platform() {
        return system + " on " + processor;
    }

    /**
     * Writes the library to the folder.
     *
     * @return empty if there is none for this platform
     * @throws LaunchException if the file cannot be written
     */
    public Optional<Path> unpacked(Path folder) throws LaunchException {
        Path file = folder.resolve(FILE);
        try (InputStream library =
                AsyncProfilerLibrary.class.getClassLoader().getResourceAsStream(resourceFolder() + "/" + FILE)) {
            if (library == null) {
                return Optional.empty();
            }
            Files.copy(library, file);
            return Optional.of(file);
        } catch (IOException e) {
            throw new LaunchException("async-profiler's library cannot be written to " + file + ": " + e.getMessage());
        }
    }

    private String resourceFolder() {
        String name = system.toLowerCase(Locale.ROOT);
        return name.startsWith("mac") ? "macos" : name + "-" + PROCESSORS.getOrDefault(processor, processor);
    }
}
