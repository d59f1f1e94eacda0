package dev.postage.report.launch;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * A Java installation on this machine.
 *
 * @param home its folder
 * @param feature its feature release, 17 or later
 */
public record JavaHome(Path home, int feature) {
    private static final int OLDEST = 17;

    /**
     * The Java for measured programs: the requested one, else {@code JAVA_HOME}, else the {@link UserJdk}.
     *
     * @throws LaunchException if that folder contains no Java 17 or later
     */
    public static JavaHome choose(Optional<Path> requested, Map<String, String> environment) throws LaunchException {
        if (requested.isPresent()) {
            return at(requested.get(), "--java", "Point it to");
        }
        String variable = environment.getOrDefault("JAVA_HOME", "");
        return variable.isBlank() ? UserJdk.current().measurable() : at(Path.of(variable), "JAVA_HOME", "Point it to");
    }

    /** Whether the folder contains Java 17 or later. */
    static boolean isUsable(Path home) {
        return feature(home).orElse(0) >= OLDEST;
    }

    /**
     * The Java in a folder.
     *
     * @param origin what has chosen the folder, for an error
     * @param remedy how to choose another one; "a JDK 17 or newer" follows
     */
    static JavaHome at(Path home, String origin, String remedy) throws LaunchException {
        Optional<Integer> feature = feature(home);
        String fault;
        if (!Files.isExecutable(executable(home))) {
            fault = "has no bin/java";
        } else if (feature.isEmpty()) {
            fault = "has no 'release' file with a JAVA_VERSION";
        } else if (feature.get() < OLDEST) {
            fault = "is Java " + feature.get();
        } else {
            return new JavaHome(home.toAbsolutePath().normalize(), feature.get());
        }
        throw new LaunchException(
                origin + " is " + home + ", which " + fault + ". " + remedy + " a JDK " + OLDEST + " or newer");
    }

    private static Optional<Integer> feature(Path home) {
        try {
            return releaseFile(home)
                    .map(release -> release.getProperty("JAVA_VERSION", "").replace("\"", ""))
                    .map(version -> Runtime.Version.parse(legacy(version)).feature());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Empty if it is missing or unreadable. */
    static Optional<Properties> releaseFile(Path home) {
        try (Reader reader = Files.newBufferedReader(home.resolve("release"))) {
            Properties release = new Properties();
            release.load(reader);
            return Optional.of(release);
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Turns {@code 1.8.0_392} into {@code 8}; that form was dropped in Java 9. */
    private static String legacy(String version) {
        return version.startsWith("1.") ? version.substring(2).replaceAll("[._].*", "") : version;
    }

    /**
     * Checks that this VM can be counted.
     *
     * @throws LaunchException if it is not HotSpot
     */
    public void requireHotSpot() throws LaunchException {
        Optional<String> other = VmCapabilities.of(this).name();
        if (other.isPresent()) {
            throw new LaunchException("the JDK in " + home + " uses the VM '" + other.get()
                    + "', but Postage supports only HotSpot. Use --java to choose a HotSpot-based JDK, such"
                    + " as Temurin");
        }
    }

    /** The {@code java} executable. */
    public Path executable() {
        return executable(home);
    }

    private static Path executable(Path home) {
        Path folder = home.resolve("bin");
        Path windowsExecutable = folder.resolve("java.exe");
        return Files.exists(windowsExecutable) ? windowsExecutable : folder.resolve("java");
    }
}
