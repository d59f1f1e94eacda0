package dev.postage.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds a JDK through a variable such as {@code JAVA17_HOME}, or beside the one that runs the tests. */
final class InstalledJdk {
    private InstalledJdk() {}

    /** The folder of a feature release. If there is none, the test is skipped. */
    static Path home(int release) throws IOException {
        Path running = Path.of(System.getProperty("java.home"));
        String named = System.getenv().getOrDefault("JAVA" + release + "_HOME", "");
        try (Stream<Path> beside = Files.list(running.getParent())) {
            List<Path> found = Stream.concat(Stream.of(running, Path.of(named)), beside)
                    .filter(home -> isRelease(home, release))
                    .toList();
            Assumptions.assumeFalse(found.isEmpty(), "no JDK " + release + " found: set JAVA" + release + "_HOME");
            return found.getFirst();
        }
    }

    private static boolean isRelease(Path home, int release) {
        try {
            return Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"" + release);
        } catch (IOException _) {
            return false;
        }
    }
}
