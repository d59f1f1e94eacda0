package dev.postage.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Finds a release of the JDK: the running one, the one that a variable such as {@code JAVA25_HOME} names, or an installed one. */
final class Jdks {

    private Jdks() {}

    static Path home(int release) throws IOException {
        String variable = "JAVA" + release + "_HOME";
        String named =
                release == Runtime.version().feature() ? System.getProperty("java.home") : System.getenv(variable);
        Path home = named == null ? installed(release) : Path.of(named);
        ("true".equals(System.getenv("CI")) ? assertThat(home) : assumeThat(home))
                .withFailMessage("JDK %d is missing. Install it, or set %s.", release, variable)
                .isNotNull();
        return home;
    }

    private static Path installed(int release) throws IOException {
        for (File home : Objects.requireNonNullElse(new File("/usr/lib/jvm").listFiles(), new File[0])) {
            Path file = home.toPath().resolve("release");
            if (Files.exists(file) && Files.readString(file).contains("JAVA_VERSION=\"" + release)) {
                return home.toPath();
            }
        }
        return null;
    }
}
