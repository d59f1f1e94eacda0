package dev.postage.report.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The JDK that programs are counted on in tests that depend on the JDK. */
public final class TestedJava {
    private TestedJava() {}

    /** The folder of the one that {@code -Djdk=17} or {@code 21} asks for, else of the running one. */
    public static Path home() {
        return home(release());
    }

    /** Its feature release. */
    public static int release() {
        return Integer.getInteger("jdk", Runtime.version().feature());
    }

    /** What the compiler of the running JDK needs to write classes that the tested one can load. */
    public static List<String> compilerOptions() {
        return release() < Runtime.version().feature() ? List.of("--release", Integer.toString(release())) : List.of();
    }

    /** The folder of that release. If it is missing, the test is skipped, or fails if {@code CI=true}. */
    public static Path home(int feature) {
        if (feature == Runtime.version().feature()) {
            return Path.of(System.getProperty("java.home"));
        }
        Optional<Path> found = find(feature);
        Assumptions.assumeTrue(found.isPresent(), absent(feature));
        return found.orElseThrow();
    }

    /** Explains how to install one. */
    static String absent(int feature) {
        return "no JDK " + feature + " found: set JAVA" + feature + "_HOME to test with it";
    }

    /**
     * The folder of a JDK of that release beside the one that runs the tests: through a variable such as
     * {@code JAVA21_HOME}, or in the folder the JDKs are in. Empty, with a printed sentence, when there is none, which fails
     * where {@code CI} is {@code true}.
     */
    static Optional<Path> find(int feature) {
        String variable = System.getenv().getOrDefault("JAVA" + feature + "_HOME", "");
        Optional<Path> found = variable.isEmpty() ? beside(feature) : Optional.of(Path.of(variable));
        if (found.isEmpty()) {
            if (Boolean.parseBoolean(System.getenv("CI"))) {
                throw new AssertionError(absent(feature));
            }
            System.out.println(absent(feature));
        }
        return found;
    }

    private static Optional<Path> beside(int feature) {
        Path folder = Path.of(System.getProperty("java.home")).getParent();
        try (Stream<Path> homes = Files.list(folder)) {
            return homes.filter(home -> isRelease(home, feature)).min(Comparator.naturalOrder());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isRelease(Path home, int feature) {
        try {
            return Files.isExecutable(home.resolve("bin/java"))
                    && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"" + feature);
        } catch (IOException e) {
            return false;
        }
    }
}
