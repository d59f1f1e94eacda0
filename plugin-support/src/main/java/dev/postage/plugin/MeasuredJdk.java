package dev.postage.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the JDK on which a project's scenarios are measured. */
final class MeasuredJdk {
    static final int OLDEST = 17;
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d{1,4})");

    private MeasuredJdk() {}

    /**
     * The environment variables that select the toolchain. Unlike {@code --java}, they leave that option to the user. The agent
     * cannot run on a toolchain older than 17, whose classes are measured on the build's own JDK instead.
     */
    static Map<String, String> environment(Optional<Path> toolchain, BuildLog log) {
        if (toolchain.isEmpty()) {
            return Map.of();
        }
        Optional<Integer> tooOld = releaseIfTooOld(toolchain.get());
        if (tooOld.isEmpty()) {
            return Map.of("JAVA_HOME", toolchain.get().toString());
        }
        log.warning()
                .accept("The project's toolchain is Java " + tooOld.get() + ", but Postage needs Java " + OLDEST
                        + " or newer. Measuring on the JDK that runs the build, Java "
                        + Runtime.version().feature() + ".");
        return Map.of("JAVA_HOME", System.getProperty("java.home"));
    }

    /** The feature release of this JDK, if the agent cannot run on it. */
    static Optional<Integer> releaseIfTooOld(Path home) {
        return featureRelease(home).filter(release -> release < OLDEST);
    }

    /** Empty if the folder does not look like a JDK, which the command then reports. */
    private static Optional<Integer> featureRelease(Path home) {
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() ? Optional.of(Integer.valueOf(version.group(1))) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
